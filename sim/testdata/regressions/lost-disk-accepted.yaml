# With the bug lost-disk-accepted of sim/bugs (a node that lost its disk is taken for the one that it was, and votes with an empty log)
# this run fails the check "founding".
version: 1
seed: 17
profile: standard
nodes: 3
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
faults:
  - {at: 0s, do: wipe, node: "1"}
operations: []
