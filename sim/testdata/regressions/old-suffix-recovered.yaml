# With the bug old-suffix-recovered of sim/bugs (recovery puts entries in their places and never cuts what stood behind those that were replaced)
# this run fails the check "panic".
version: 1
seed: 46
profile: standard
nodes: 5
spares: 1
safety: 2.301s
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
  latency_min: 500us
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 1
  sessions: false
  attempt: 500ms
  deadline: 10s
faults:
  - {at: 1.2s, for: 1s, do: one-way, node: "1"}
  - {at: 2.3s, do: crash, node: "1"}
operations:
  - {at: 0s, client: 1, do: get, key: k1, number: 1}
  - {at: 1.3s, client: 1, do: put, key: k1, target: leader, number: 2}
  - {at: 1.4s, client: 1, do: put, key: k1, target: leader, number: 3}
