# Failover by election timeout, after the lower graph of figure 16 in Raft's paper.
defaults: production
nodes: 5
seeds: 1000
network: {latency_min: 4ms, latency_max: 6ms}
disk: {sync_min: 4ms, sync_max: 6ms}
node: {election_ticks: 10, heartbeat_ticks: 5}
operations: []
warmup: 500ms
safety: 1900ms
liveness: 1s
faults:
  - {at: 700ms, jitter: 150ms, do: isolate, node: leader, stays: true}
variants:
  - {name: 150-300 ms, node: {tick: 15ms}}
  - {name: 100-200 ms, node: {tick: 10ms}}
  - {name: 50-100 ms, node: {tick: 5ms}}
  - {name: 25-50 ms, node: {tick: 2500us}}
  - {name: 12-24 ms, node: {tick: 1200us}, seeds: 100}
