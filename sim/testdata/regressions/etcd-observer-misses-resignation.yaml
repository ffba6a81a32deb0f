# With the bug etcd-observer-misses-resignation of sim/bugs (Observe does not notice that the leader's key is deleted, and never sends the next leader)
# this run fails the check "etcd".
version: 1
seed: 43
profile: etcd
nodes: 2
safety: 10.63s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
network:
  latency_min: 50us
  latency_max: 20ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 2s
  controllers: 4
etcd:
  writes: true
  leases: true
  locks: true
  stall_ppm: 20000
faults:
  - {at: 5.201955s, for: 813.807ms, do: disk-hang, node: any}
operations: []
