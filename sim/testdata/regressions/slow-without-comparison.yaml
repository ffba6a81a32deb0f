# With the bug slow-without-comparison of sim/bugs (a delay above the margin counts as slow, even if all nodes have it)
# this run fails the check "slowness".
version: 1
seed: 172
profile: standard
nodes: 3
safety: 6.084s
liveness: 60s
node:
  tick: 50ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  avoid_slow_nodes: true
network:
  latency_min: 1ms
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 6s
faults:
  - {at: 2.1s, for: 2.5s, do: disk-slow, node: "2", latency: 300ms}
operations:
  - {at: 2.1s, client: 1, do: put, key: k1, number: 1}
  - {at: 4s, client: 1, do: put, key: k1, number: 2}
