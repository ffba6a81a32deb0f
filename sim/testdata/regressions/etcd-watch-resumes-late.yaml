# With the bug etcd-watch-resumes-late of sim/bugs (the start revision of a watch is taken for one of the store, which is one lower)
# this run fails the check "watch".
version: 1
seed: 3
profile: etcd
nodes: 1
safety: 13.198s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  history_time: 5s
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
  controllers: 2
  etcd_watchers: 1
faults: []
operations:
  - {at: 13s, client: 1, do: put, key: k1, number: 1}
