# With the bug formed-despite-failed-write of sim/bugs (a node counts as formed though its directory does not record that)
# this run fails the check "founding".
version: 1
seed: 218
profile: standard
nodes: 3
safety: 59ms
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
peers:
  found: true
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 6s
faults:
  - {at: 47ms, for: 15ms, do: crash-at, node: "3", op: sync, nth: 7}
operations: []
