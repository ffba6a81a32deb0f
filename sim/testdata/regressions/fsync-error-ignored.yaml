# With the bug fsync-error-ignored of sim/bugs (an fsync that fails is taken for one that did its work)
# this life fails the check "panic".
version: 1
seed: 3
profile: standard
nodes: 2
safety: 572ms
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
  - {at: 200ms, for: 370ms, do: disk-error, node: "1", op: sync, nth: 1}
operations: []
