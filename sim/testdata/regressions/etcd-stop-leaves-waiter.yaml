# With the bug etcd-stop-leaves-waiter of sim/bugs (a node that stops leaves the keys of its waiters behind, where they win the lock later)
# this run fails the check "etcd".
version: 1
seed: 2
profile: standard
nodes: 1
safety: 711ms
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
  latency_min: 50us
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
  etcd_sessions: 2
faults:
  - {at: 700ms, do: stop, node: "1"}
operations: []
