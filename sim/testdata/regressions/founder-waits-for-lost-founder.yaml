# With the bug founder-waits-for-lost-founder of sim/bugs (a founding node never forms if another one is lost after the rest have formed)
# this run fails the check "liveness".
version: 1
seed: 18
profile: standard
nodes: 3
safety: 117ms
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
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
peers:
  found: true
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 2s
faults:
  - {at: 74ms, for: 16ms, do: crash, node: "2"}
  - {at: 90ms, do: wipe, node: "3"}
operations: []
