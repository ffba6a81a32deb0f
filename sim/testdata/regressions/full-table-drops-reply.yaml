# With the bug full-table-drops-reply of sim/bugs (a request that finds the table of pending ones full gets no answer)
# this life fails the check "panic".
version: 1
seed: 1
profile: standard
nodes: 1
safety: 0s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  pending: 2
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
  pipeline: 4
  sessions: true
  attempt: 2s
  deadline: 5s
faults: []
operations:
  - {at: 0s, client: 1, do: delete, key: k1, number: 1}
  - {at: 0s, client: 1, do: put, key: k1, number: 2}
  - {at: 0s, client: 1, do: delete, key: k1, number: 3}
