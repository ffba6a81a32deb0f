# With the bug proposal-waits-for-next-step of sim/bugs (a new entry is neither written nor sent until some other event steps the node)
# this run fails the check "panic".
version: 1
seed: 1
profile: standard
nodes: 1
safety: 1.151s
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
faults: []
operations: []
