# With the bug etcd-keep-alive-stream-stalls of sim/bugs (a keep-alive stream of etcd hangs instead of saying that its last lease does not exist)
# this run fails the check "etcd".
version: 1
seed: 2
profile: etcd
nodes: 1
safety: 1.08s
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
  latency_min: 500us
  latency_max: 5ms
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
  controllers: 1
etcd:
  leases: true
  pause: 500ms
faults: []
operations: []
