# With the bug etcd-grant-refused-early of sim/bugs (a node without a leader refuses reads and lease calls at once, also of clients that never repeat them)
# this run fails the check "etcd".
version: 1
seed: 6
profile: standard
nodes: 1
safety: 31ms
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
  etcd_sessions: 1
faults: []
operations: []
