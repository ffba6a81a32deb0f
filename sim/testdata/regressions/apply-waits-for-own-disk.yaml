# With the bug apply-waits-for-own-disk of sim/bugs (a node applies a committed entry only once its own disk has it)
# this run fails the check "promptness".
version: 1
seed: 1
profile: standard
nodes: 3
safety: 0s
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
  latency_min: 500us
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 2ms
clients:
  count: 1
  pipeline: 1
  sessions: false
  attempt: 2s
  deadline: 3s
faults: []
operations: []
