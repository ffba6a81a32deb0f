# With the bug etcd-unknown-as-refused of sim/bugs (a write whose outcome is unknown gets an error after which etcd's clients may send it again)
# this run fails the check "etcd".
version: 1
seed: 5
profile: standard
nodes: 2
safety: 30s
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
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 2s
  controllers: 1
faults: []
operations: []
