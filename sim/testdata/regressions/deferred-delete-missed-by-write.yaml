# With the bug deferred-delete-missed-by-write of sim/bugs (a write finds a key that a large delete has removed, until the key has its tombstone)
# this run fails the check "panic".
version: 1
seed: 93
profile: standard
nodes: 1
safety: 4.621s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  knobs:
    delete_batch_keys: 1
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
  sessions: false
  attempt: 500ms
  deadline: 6s
bulk:
  keys: 2
  rounds: 3
faults:
  - {at: 4s, do: stop, node: "1"}
operations: []
