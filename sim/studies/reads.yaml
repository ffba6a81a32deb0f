# What a linearizable read costs, as the one-way distance between the nodes grows.
defaults: production
seeds: 20
disk: {sync_min: 200us, sync_max: 500us}
workload: {rate: 200, read_percent: 80, reads_at: leader}
warmup: 3s
safety: 7s
variants:
  - {name: "0.1 ms, leader", network: &100us {latency_min: 100us, latency_max: 100us}}
  - {name: "0.1 ms, follower", network: *100us, workload: {reads_at: follower}}
  - {name: "0.1 ms, lease", network: *100us, node: {lease_reads: true}}
  - {name: "1 ms, leader", network: &1ms {latency_min: 1ms, latency_max: 1ms}}
  - {name: "1 ms, follower", network: *1ms, workload: {reads_at: follower}}
  - {name: "1 ms, lease", network: *1ms, node: {lease_reads: true}}
  - {name: "10 ms, leader", network: &10ms {latency_min: 10ms, latency_max: 10ms}}
  - {name: "10 ms, follower", network: *10ms, workload: {reads_at: follower}}
  - {name: "10 ms, lease", network: *10ms, node: {lease_reads: true}}
  - {name: "50 ms, leader", network: &50ms {latency_min: 50ms, latency_max: 50ms}}
  - {name: "50 ms, follower", network: *50ms, workload: {reads_at: follower}}
  - {name: "50 ms, lease", network: *50ms, node: {lease_reads: true}}
