# With the bug resumed-watch-skips-newest-revision of sim/bugs (a watch that resumes from the node's newest revision misses that revision's changes)
# this run fails the check "watch".
version: 1
seed: 5
profile: standard
nodes: 1
safety: 3.582s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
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
  deadline: 6s
  watchers: 1
faults: []
operations:
  - {at: 560ms, client: 1, do: put, key: k1, number: 1}
