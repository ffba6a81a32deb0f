# With the bug forgotten-entries-accepted of sim/bugs (a node continues although a peer has recorded more entries of it in the same term)
# this run fails the check "contradiction".
version: 1
seed: 108
profile: standard
nodes: 3
safety: 5.371641s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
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
  controllers: 1
etcd:
  pause: 250ms
faults:
  - {at: 4.4s, for: 866ms, do: rewind, node: "3"}
  - {at: 4.699s, for: 437ms, do: isolate, node: "1"}
operations:
  - {at: 4.342s, client: 1, do: transfer, number: 1}
