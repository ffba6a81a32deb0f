# With the bug open-delete-overlaps-put of sim/bugs (validation overlooks that a delete without an upper bound covers a key that the transaction puts)
# this run fails the check "command".
version: 1
seed: 113
profile: standard
nodes: 1
safety: 0s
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
  deadline: 3s
faults: []
operations:
  - {at: 0s, client: 1, do: command, number: 1, form: invalid, seed: 38487}
