# With the bug etcd-deferred-range-compacted of sim/bugs (a range of the newest revision fails as compacted if a compaction comes while its keys are measured)
# this run fails the check "etcd, under seed 28".
version: 1
seed: 28
profile: standard
nodes: 1
safety: 6s
liveness: 33.3008s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  history_bytes: 2000
  knobs:
    etcd_unreserved_keys: 2
    etcd_txn_keys: 17
network:
  latency_min: 1ms
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 6s
  padding: 500
  controllers: 4
etcd:
  reads: true
  writes: true
  pause: 1s
  stall_ppm: 100000
faults: []
operations:
  - {at: 5s, client: 1, do: put, key: k1, number: 1}
