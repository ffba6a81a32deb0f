# With the bug snapshot-size-without-history of sim/bugs (disk space is planned for a snapshot of the live keys, although it holds the history too)
# this run fails the check "panic".
version: 1
seed: 21
profile: standard
nodes: 1
safety: 1.059s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  snapshot_bytes: 500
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
  deadline: 6s
bulk:
  keys: 9
  value_bytes: 8192
  rounds: 1
faults: []
operations: []
