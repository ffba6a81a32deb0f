# With the bug withdrawn-forward-keeps-bytes of sim/bugs (the bytes of a withdrawn request stay counted, so that an empty queue is overloaded in the end)
# this run fails the check "panic".
version: 1
seed: 1
profile: standard
nodes: 2
safety: 3.423s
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
  count: 2
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 3s
  forward: true
faults:
  - {at: 1.12s, for: 2.3s, do: deaf, node: "2"}
operations:
  - {at: 750ms, client: 2, do: put, key: k1, number: 1}
  - {at: 1.2s, client: 1, do: put, key: k1, number: 2}
