# With the bug new-leader-delays-leases of sim/bugs (a new leader waits a second before it adds time, so no lease expires while leaders change every second)
# this run fails the check "lease".
version: 1
seed: 3
profile: etcd
nodes: 1
safety: 1.459s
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
  controllers: 1
etcd:
  locks: true
faults: []
operations: []
