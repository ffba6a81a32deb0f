# With the bug snapshot-not-synced of sim/bugs (a snapshot gets its name before its contents are durable)
# this life fails the check "panic".
version: 1
seed: 16
profile: standard
nodes: 3
safety: 1.301s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  snapshot_bytes: 500
  tail_entries: 1000
  segment_bytes: 1024
network:
  latency_min: 1ms
  latency_max: 1ms
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 2
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 5s
faults:
  - {at: 1.3s, do: crash, node: "3"}
operations:
  - {at: 100ms, client: 2, do: put, key: k1, number: 1}
  - {at: 200ms, client: 1, do: put, key: k1, number: 2}
  - {at: 200ms, client: 2, do: put, key: k1, number: 3}
  - {at: 300ms, client: 1, do: put, key: k1, number: 4}
  - {at: 300ms, client: 2, do: put, key: k1, number: 5}
  - {at: 400ms, client: 1, do: put, key: k1, number: 6}
  - {at: 500ms, client: 2, do: put, key: k1, number: 7}
  - {at: 600ms, client: 1, do: put, key: k1, number: 8}
  - {at: 700ms, client: 2, do: put, key: k1, number: 9}
  - {at: 800ms, client: 2, do: put, key: k1, number: 10}
