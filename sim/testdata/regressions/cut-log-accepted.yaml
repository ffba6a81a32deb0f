# With the bug cut-log-accepted of sim/bugs (a node starts with a log that ends below its recorded end)
# this run fails the check "rot".
version: 1
seed: 51
profile: standard
nodes: 3
safety: 601ms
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
  deadline: 3s
faults:
  - {at: 600ms, do: rot, node: "2", part: end}
operations: []
