# With the bug removal-forgotten of sim/bugs (a voter applies the only other voter's removal before the commit index is durable, forgets it in a crash, and waits for that voter's vote)
# this run fails the check "durability".
version: 1
seed: 8
profile: standard
nodes: 1
spares: 1
safety: 0s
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
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 2s
faults: []
operations:
  - {at: 810ms, client: 1, do: add, node: 2, number: 1}
