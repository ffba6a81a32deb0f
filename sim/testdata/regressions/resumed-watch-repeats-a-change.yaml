# With the bug resumed-watch-repeats-a-change of sim/bugs (a client whose stream broke within a revision gets what it had of it once more)
# this run fails the check "watch".
version: 1
seed: 110
profile: standard
nodes: 1
safety: 7.827s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  watch_batch_bytes: 300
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
  attempt: 500ms
  deadline: 3s
  watchers: 1
watches:
  break_ppm: 18750
bulk:
  keys: 50
faults: []
operations: []
