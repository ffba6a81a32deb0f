# With the bug etcd-client-repeats-write of sim/bugs (a write with an unknown outcome fails with DEADLINE_EXCEEDED, after which etcd's client sends it again)
# this run fails the check "etcd".
version: 1
seed: 6
profile: standard
nodes: 2
safety: 1.705s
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
  controllers: 2
faults:
  - {at: 1.08s, for: 490ms, do: mtu, node: "2", bytes: 40}
operations: []
