# With the bug apply-waits-for-tick of sim/bugs (a node with entries left to apply asks for no further step, and continues at the next tick)
# this run fails the check "panic".
version: 1
seed: 13
profile: standard
nodes: 1
safety: 1.051s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  apply_bytes: 32768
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
  deadline: 2s
bulk:
  keys: 225
faults: []
operations: []
