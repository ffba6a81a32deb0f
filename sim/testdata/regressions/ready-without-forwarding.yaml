# With the bug ready-without-forwarding of sim/bugs (a follower that can't forward writes to its leader stays ready)
# this run fails the check "readiness".
version: 1
seed: 106
profile: standard
nodes: 3
safety: 0s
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
  attempt: 500ms
  deadline: 3s
  forward: true
faults:
  - {at: 0s, do: cut-forward, node: "1", stays: true}
operations: []
