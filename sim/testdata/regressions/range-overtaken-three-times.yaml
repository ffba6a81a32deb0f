# Three compactions with changed keys overtake the measuring of a large range. The node then refuses
# it with "too many requests", which the checks must permit.
version: 1
seed: 1641
profile: etcd
nodes: 3
safety: 2.855s
liveness: 30s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 2
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  knobs:
    etcd_stream_keys: 2
    etcd_unreserved_keys: 2
    etcd_txn_keys: 16
network:
  latency_min: 50us
  latency_max: 20ms
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 1
  sessions: false
  attempt: 2s
  deadline: 3s
  controllers: 3
etcd:
  slow_reads: true
  pause: 2s
  stall_ppm: 50000
faults: []
operations: []
