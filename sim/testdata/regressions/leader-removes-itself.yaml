# With the bug leader-removes-itself of sim/bugs (the leader of two voters commits its own removal, and the remaining voter still needs its vote to be elected)
# this run fails the check "panic".
version: 1
seed: 9
profile: standard
nodes: 2
safety: 0s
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
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 2s
faults: []
operations:
  - {at: 100ms, client: 1, do: remove, node: 1, number: 1}
