# With the bug salvage-drops-entries of sim/bugs (the salvage of a damaged directory drops all entries after the snapshot)
# this run fails the check "salvage".
version: 1
seed: 39
profile: standard
nodes: 1
safety: 0s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  snapshot_bytes: 5000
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
  count: 3
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 6s
  padding: 500
faults: []
operations:
  - {at: 0s, client: 3, do: put, key: k1, number: 1}
  - {at: 0s, client: 2, do: put, key: k1, number: 2}
  - {at: 0s, client: 1, do: put, key: k1, number: 3}
  - {at: 100ms, client: 3, do: put, key: k1, number: 4}
  - {at: 100ms, client: 1, do: put, key: k1, number: 5}
