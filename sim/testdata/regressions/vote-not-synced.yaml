# With the bug vote-not-synced of sim/bugs (only entries and snapshots ask for a sync, term and vote do not)
# this life fails the check "durability".
version: 1
seed: 39
profile: standard
nodes: 2
safety: 1.601s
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
  deadline: 5s
faults:
  - {at: 1.6s, do: crash, node: "1"}
operations: []
