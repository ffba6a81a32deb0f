# With the bug refused-bytes-counted of sim/bugs (a proposal that is refused for its size still counts)
# this run fails the check "liveness".
version: 1
seed: 71
profile: standard
nodes: 1
safety: 0s
liveness: 66.8773s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  uncommitted_bytes: 500
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
network:
  latency_min: 500us
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 2
  sessions: true
  attempt: 500ms
  deadline: 10s
  padding: 1000
faults: []
operations:
  - {at: 0s, client: 1, do: put, key: k1, number: 1}
  - {at: 0s, client: 1, do: put, key: k1, number: 2}
