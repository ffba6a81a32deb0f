# With the bug read-without-round-for-learner of sim/bugs (a leader answers a learner's read without a round of heartbeats)
# this run fails the check "read".
version: 1
seed: 9
profile: standard
nodes: 3
spares: 1
safety: 1.503s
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
faults:
  - {at: 690ms, for: 840ms, do: partition, groups: [[1, 4], [2, 3]]}
operations:
  - {at: 500ms, client: 1, do: add, node: 4, number: 1}
  - {at: 1.5s, client: 1, do: get-at, key: k1, node: 4, number: 2}
