# With the bug new-leader-spins of sim/bugs (a new leader retries a membership change in every turn, until it has applied an entry of its term)
# this run fails the check "economy".
version: 1
seed: 8
profile: standard
nodes: 1
safety: 802ms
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
  deadline: 3s
  forward: true
faults:
  - {at: 794.342784ms, for: 9ms, do: disk-hang, node: "1"}
operations:
  - {at: 800ms, client: 1, do: add, node: 1, number: 1}
