# With the bug etcd-txn-reads-locally of sim/bugs (a transaction that only reads is evaluated without asking a quorum)
# this run fails the check "etcd".
version: 1
seed: 41
profile: standard
nodes: 3
safety: 2.949s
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
  latency_min: 500us
  latency_max: 20ms
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 10s
  controllers: 4
faults: []
operations: []
