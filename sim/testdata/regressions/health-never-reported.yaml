# With the bug health-never-reported of sim/bugs (a node sends health messages only to peers that have sent it one)
# this run fails the check "slowness".
version: 1
seed: 1
profile: standard
nodes: 3
safety: 2.502s
liveness: 60s
node:
  tick: 50ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  avoid_slow_nodes: true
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
  deadline: 6s
faults: []
operations: []
