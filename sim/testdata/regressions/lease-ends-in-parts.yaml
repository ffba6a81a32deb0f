# With the bug lease-ends-in-parts of sim/bugs (the keys of a lease that takes several steps to delete disappear step by step)
# this run fails the check "replay".
version: 1
seed: 3
profile: standard
nodes: 1
safety: 11.25s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 50
  apply_bytes: 10240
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
bulk:
  keys: 10
  rounds: 19
faults: []
operations: []
