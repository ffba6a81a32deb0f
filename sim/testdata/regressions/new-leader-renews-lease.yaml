# With the bug new-leader-renews-lease of sim/bugs (a new leader renews the lease that expires next, which therefore outlasts frequent elections)
# this run fails the check "lease".
version: 1
seed: 2
profile: etcd
nodes: 1
safety: 4.716s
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
  attempt: 2s
  deadline: 6s
  controllers: 1
etcd:
  leases: true
faults:
  - {at: 4s, do: stop, node: "1"}
operations: []
