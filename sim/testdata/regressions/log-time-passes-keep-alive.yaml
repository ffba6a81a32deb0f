# With the bug log-time-passes-keep-alive of sim/bugs (an entry advances log time beyond the arrival of a queued keep-alive, whose lease may expire meanwhile)
# this run fails the check "lease".
version: 1
seed: 1
profile: standard
nodes: 1
safety: 2.17s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  entry_commands: 1
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
network:
  latency_min: 1ms
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 1
  pipeline: 1
  sessions: false
  attempt: 500ms
  deadline: 2s
  holders: 3
faults: []
operations: []
