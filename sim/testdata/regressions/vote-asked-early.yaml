# With the bug vote-asked-early of sim/bugs (a candidate asks for votes before its own term and vote are durable)
# this life fails the check "panic".
version: 1
seed: 3
profile: standard
nodes: 2
safety: 576ms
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
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 2s
faults:
  - {at: 410ms, for: 156ms, do: short-write, node: "2", nth: 1}
operations: []
