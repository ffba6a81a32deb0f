# With the bug read-without-round-of-five of sim/bugs (a leader of five voters answers a follower's read without a round of heartbeats)
# this run fails the check "read".
version: 1
seed: 14
profile: standard
nodes: 3
spares: 2
safety: 5.073s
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
  sessions: false
  attempt: 500ms
  deadline: 6s
faults:
  - {at: 4.47s, for: 750ms, do: partition, groups: [[2, 4], [3, 1, 5]]}
operations:
  - {at: 1s, client: 1, do: add, node: 4, number: 1}
  - {at: 1s, client: 1, do: add, node: 5, number: 2}
  - {at: 2s, client: 1, do: get, key: k1, number: 3}
  - {at: 2s, client: 1, do: get-at, key: k1, node: 4, number: 4}
  - {at: 4s, client: 1, do: transfer, node: 2, number: 5}
  - {at: 4s, client: 1, do: promote, node: 4, number: 6}
  - {at: 4s, client: 1, do: promote, node: 5, number: 7}
  - {at: 5.07s, client: 1, do: get-at, key: k1, node: 4, number: 8}
