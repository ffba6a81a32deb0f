# With the bug watch-resumes-on-another-cluster of sim/bugs (a node resumes a watch that has seen revisions that its cluster has not reached)
# this run fails the check "watch".
version: 1
seed: 5
profile: standard
nodes: 1
safety: 3.07s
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
  attempt: 500ms
  deadline: 6s
  watchers: 3
faults: []
operations:
  - {at: 3s, client: 1, do: put, key: k1, number: 1}
