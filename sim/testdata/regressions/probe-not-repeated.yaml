# With the bug probe-not-repeated of sim/bugs (a lost probe is not sent again)
# this run fails the check "service".
version: 1
seed: 3
profile: standard
nodes: 3
safety: 15s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
network:
  latency_min: 1ms
  latency_max: 1ms
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 2s
faults:
  - {at: 260ms, for: 1.17s, do: isolate, node: "2"}
operations: []
