# With the bug lease-over-a-pause of sim/bugs (a lease is judged by the monotonic clock alone, which stood still while the virtual machine was paused)
# this life fails the check "lease".
version: 1
seed: 114
profile: standard
nodes: 3
safety: 3.202s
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
  deadline: 10s
faults:
  - {at: 1.7s, for: 1.5s, do: freeze, node: "1"}
operations:
  - {at: 700ms, client: 1, do: get, key: k1, number: 1}
  - {at: 1.7s, client: 1, do: get, key: k1, number: 2}
