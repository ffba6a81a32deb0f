# With the bug returned-member-stays-lost of sim/bugs (a member keeps its mark as lost after its directory has returned)
# this run fails the check "liveness".
version: 1
seed: 43
profile: standard
nodes: 3
safety: 1.705226s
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
  attempt: 2s
  deadline: 3s
replacement: automatic
faults:
  - {at: 700ms, for: 630ms, do: one-way, node: "2", peer: "1"}
operations:
  - {at: 1.28s, client: 1, do: replace, node: 1, number: 1}
