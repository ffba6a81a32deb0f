# With the bug lost-entries-taken-for-damage of sim/bugs (an intact directory that lacks acknowledged entries counts as damaged)
# this run fails the check "replacement".
version: 1
seed: 3
profile: standard
nodes: 3
safety: 3.123s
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
  sessions: false
  attempt: 2s
  deadline: 3s
replacement: manual
faults:
  - {at: 545ms, do: rot, node: "2", part: end}
operations:
  - {at: 100ms, client: 1, do: put, key: k1, number: 1}
