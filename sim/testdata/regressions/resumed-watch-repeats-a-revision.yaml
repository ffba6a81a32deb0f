# With the bug resumed-watch-repeats-a-revision of sim/bugs (a watch that resumes behind the node's newest revision gets its last revision again)
# this run fails the check "panic".
version: 1
seed: 5
profile: standard
nodes: 1
safety: 1.376s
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
  watchers: 2
faults: []
operations:
  - {at: 100ms, client: 1, do: put, key: k1, number: 1}
  - {at: 200ms, client: 1, do: delete, key: k1, number: 2}
