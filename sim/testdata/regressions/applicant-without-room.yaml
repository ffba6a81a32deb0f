# With the bug applicant-without-room of sim/bugs (a node applies for its replacement although its disk is full)
# this run fails the check "replacement".
version: 1
seed: 212
profile: standard
nodes: 3
safety: 3.700204s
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
replacement: automatic
faults:
  - {at: 2.64s, for: 439ms, do: rewind, node: "3"}
  - {at: 3.547s, for: 2ms, do: disk-full, node: "3"}
  - {at: 3.547s, do: stop, node: "3"}
operations: []
