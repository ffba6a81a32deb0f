# With the bug replaced-without-the-setting of sim/bugs (a node asks for its own replacement although the setting is off)
# this run fails the check "replacement".
version: 1
seed: 471
profile: standard
nodes: 3
safety: 6s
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
replacement: manual
faults:
  - {at: 0s, do: wipe, node: "1"}
  - {at: 0s, for: 6s, do: partition, groups: [[1, 3], [2, 3]]}
operations: []
