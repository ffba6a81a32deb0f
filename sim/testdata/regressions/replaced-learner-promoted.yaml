# With the bug replaced-learner-promoted of sim/bugs (the successor of a learner becomes a voter)
# this run fails the check "replacement".
version: 1
seed: 38
profile: standard
nodes: 1
spares: 1
safety: 581ms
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
  sessions: true
  attempt: 2s
  deadline: 3s
replacement: manual
faults:
  - {at: 500ms, do: rot, node: "2", part: log}
operations:
  - {at: 100ms, client: 1, do: add, node: 2, number: 1}
