# With the bug compaction-drops-a-delete of sim/bugs (a delete that is just above the floor of the history is taken for forgotten)
# this run fails the check "liveness".
version: 1
seed: 4
profile: standard
nodes: 4
safety: 1.137121s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  history_bytes: 2000
network:
  latency_min: 500us
  latency_max: 20ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 10s
  padding: 1000
  watchers: 3
faults: []
operations: []
