# With the bug etcd-put-drops-ignore-lease of sim/bugs (a put with ignore_lease and without prev_kv detaches the key from its lease)
# this run fails the check "etcd".
version: 1
seed: 6
profile: etcd
nodes: 1
safety: 1.155s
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
  deadline: 6s
  controllers: 1
etcd:
  writes: true
faults: []
operations: []
