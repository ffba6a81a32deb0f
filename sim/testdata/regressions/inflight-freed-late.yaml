# With the bug inflight-freed-late of sim/bugs (the last message that was answered still counts as under way)
# this run fails the check "promptness".
version: 1
seed: 5
profile: standard
nodes: 2
safety: 0s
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
faults: []
operations: []
