# With the bug lease-with-old-time of sim/bugs (a lease is judged by the time of an earlier step)
# this life fails the check "lease".
version: 1
seed: 1
profile: standard
nodes: 3
safety: 2.621s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  lease_reads: true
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
  attempt: 500ms
  deadline: 2s
faults:
  - {at: 1.6s, for: 1.18s, do: deaf, node: "2"}
  - {at: 1.6s, for: 1.02s, do: pause, node: "2"}
operations:
  - {at: 1.5s, client: 1, do: get, key: k1, target: deposed, number: 1}
  - {at: 2.6s, client: 1, do: get, key: k1, target: deposed, number: 2}
