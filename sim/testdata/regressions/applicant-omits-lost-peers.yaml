# With the bug applicant-omits-lost-peers of sim/bugs (an applicant tells the operator to start nodes that run, and have lost their state too)
# this run fails the check "replacement".
version: 1
seed: 6
profile: standard
nodes: 3
spares: 1
safety: 2ms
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
replacement: automatic
faults:
  - {at: 0s, do: rot, node: "3", part: log}
  - {at: 0s, for: 2ms, do: twin, node: "2", peer: "4"}
operations: []
