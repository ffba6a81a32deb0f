# With the bug cut-segment-keeps-its-size of sim/bugs (a segment that recovery has truncated keeps its old size in memory)
# this run fails the check "disk".
version: 1
seed: 3
profile: standard
nodes: 3
safety: 447ms
liveness: 60s
node:
  tick: 100ms
  election_ticks: 3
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
  attempt: 2s
  deadline: 3s
faults:
  - {at: 400ms, do: rewind, node: "3"}
operations: []
