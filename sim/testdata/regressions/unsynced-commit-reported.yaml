# With the bug unsynced-commit-reported of sim/bugs (a node reports a commit index that a power loss can take back)
# this run fails the check "fatal".
version: 1
seed: 4
profile: standard
nodes: 1
safety: 1.402s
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
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 6s
faults:
  - {at: 1.38s, do: stop, node: "1"}
operations: []
