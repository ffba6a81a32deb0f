# With the bug switch-ignores-learners of sim/bugs (the leader switches to a format version that a learner lacks)
# this run fails the check "release".
version: 1
seed: 1000169
profile: standard
nodes: 4
spares: 1
safety: 1.881s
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
releases:
  older: 1
  nodes: [5]
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 3s
  watchers: 1
faults: []
operations:
  - {at: 1s, client: 1, do: add, node: 5, number: 1}
