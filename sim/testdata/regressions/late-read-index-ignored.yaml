# With the bug late-read-index-ignored of sim/bugs (a node ignores the answer to a ReadIndex request that it has retried, so no read completes on a slow network)
# this run fails the check "promptness".
version: 1
seed: 2
profile: standard
nodes: 2
safety: 2.645s
liveness: 60s
node:
  tick: 50ms
  election_ticks: 10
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
  sessions: true
  attempt: 2s
  deadline: 6s
faults:
  - {at: 2.421033s, for: 123ms, do: slow, node: "2", latency: 100ms}
operations:
  - {at: 2.45s, client: 1, do: get, key: k1, number: 1}
