# With the bug etcd-watch-resumes-late of sim/bugs (the start revision of a watch is taken for one of the store, which is one lower)
# this run fails the check "watch".
version: 1
seed: 1
profile: standard
nodes: 1
safety: 2.05s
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
  etcd_watchers: 1
faults: []
operations: []
