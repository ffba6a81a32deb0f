# With the bug expired-request-key-found of sim/bugs (an expired request key stays in the index, so that a later request gets its result)
# this run fails the check "panic".
version: 1
seed: 62
profile: standard
nodes: 1
safety: 11s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  request_key_time: 3s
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
bulk:
  keys: 1
  rounds: 25
faults: []
operations: []
