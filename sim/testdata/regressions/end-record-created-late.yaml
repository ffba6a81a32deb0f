# With the bug end-record-created-late of sim/bugs (a segment requires the record of the log's end before that exists)
# this run fails the check "panic".
version: 1
seed: 134
profile: standard
nodes: 2
safety: 2.656s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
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
  sessions: false
  attempt: 500ms
  deadline: 2s
faults:
  - {at: 43.27ms, for: 500us, do: deaf, node: "2", peer: "1"}
  - {at: 2.04409s, for: 250us, do: crash-at, node: "1", op: remove, nth: 1}
operations: []
