# With the bug replaced-peer-called-ignored of sim/bugs (a node warns that a peer is not a member while that peer's successor catches up)
# this run fails the check "identity".
version: 1
seed: 6
profile: standard
nodes: 3
safety: 106ms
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
  attempt: 4s
  deadline: 6s
replacement: automatic
faults:
  - {at: 0s, do: wipe, node: "2"}
operations: []
