# With the bug first-identity-accepted of sim/bugs (a node that has served founds its cluster again with its identity from before the founding)
# this run fails the check "founding".
version: 1
seed: 1
profile: standard
nodes: 3
safety: 3s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  founding_version: 4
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
  attempt: 2s
  deadline: 3s
faults:
  - {at: 1s, for: 1s, do: damage-file, node: "1", part: older}
operations: []
