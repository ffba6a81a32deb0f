# With the bug promoted-stays-learner of sim/bugs (a promoted member is still treated as a learner)
# this run fails the check "patience".
version: 1
seed: 20
profile: standard
nodes: 1
spares: 1
safety: 0s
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
  attempt: 500ms
  deadline: 10s
faults: []
operations:
  - {at: 2s, client: 1, do: add, node: 2, number: 1}
  - {at: 2s, client: 1, do: promote, node: 2, number: 2}
