# With the bug silence-since-quorum-check of sim/bugs (a member counts as silent as soon as raft's quorum check has forgotten its responses)
# this run fails the check "replacement".
version: 1
seed: 367
profile: standard
nodes: 3
safety: 933ms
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
replacement: automatic
faults:
  - {at: 900ms, do: rot, node: "3", part: identity}
operations:
  - {at: 1s, client: 1, do: replace, node: 3, number: 1}
