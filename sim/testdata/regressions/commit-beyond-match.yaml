# With the bug commit-beyond-match of sim/bugs (a heartbeat tells a follower a commit index beyond what its log is known to share)
# this life fails the check "fatal".
version: 1
seed: 15
profile: standard
nodes: 3
safety: 12ms
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  inflight: 1
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
network:
  latency_min: 1ms
  latency_max: 1ms
  loss_ppm: 20000
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 5s
faults: []
operations: []
