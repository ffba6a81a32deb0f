# With the bug outdated-directory-replaced-unasked of sim/bugs (with the setting, a directory that may be the only good copy is replaced without an operator)
# this run fails the check "replacement".
version: 1
seed: 76
profile: standard
nodes: 3
safety: 6.375s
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
  sessions: false
  attempt: 500ms
  deadline: 2s
replacement: automatic
faults:
  - {at: 3s, for: 560ms, do: rewind, node: "1"}
operations: []
