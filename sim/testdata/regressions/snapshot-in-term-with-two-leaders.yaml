# A node that has lost synced writes gives a term two leaders. One takes the snapshot of the other
# for its own entry, as raft must. The check "contradiction" excused that only for an append.
version: 1
seed: 2027
profile: standard
nodes: 3
safety: 4.17067s
liveness: 30s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1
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
diverges: true
faults:
  - {at: 800ms, for: 2.7s, do: crash, node: "2"}
  - {at: 800ms, for: 2.7s, do: rewind, node: "1"}
  - {at: 3.4s, for: 840ms, do: crash, node: "3"}
operations:
  - {at: 700ms, client: 1, do: put, key: k1, number: 1}
  - {at: 900ms, client: 1, do: transfer, node: 3, number: 2}
  - {at: 3.3s, client: 1, do: put, key: k1, number: 3}
  - {at: 3.55s, client: 1, do: put, key: k1, number: 4}
