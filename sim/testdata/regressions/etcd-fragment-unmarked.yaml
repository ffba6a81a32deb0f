# With the bug etcd-fragment-unmarked of sim/bugs (the fragments of a watch response are not marked, so that each seems complete)
# this run fails the check "watch".
version: 1
seed: 97
profile: etcd
nodes: 1
spares: 1
safety: 11.112s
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
  knobs:
    etcd_fragment_bytes: 200
network:
  latency_min: 500us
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
  controllers: 1
  etcd_watchers: 1
faults: []
operations:
  - {at: 9.7s, client: 1, do: put, key: k1, number: 1}
