# With the bug withdrawn-forward-sent of sim/bugs (a withdrawn request stays in the queue, and is sent)
# this run fails the check "panic".
version: 1
seed: 6
profile: standard
nodes: 2
safety: 3.923s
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
  count: 2
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 6s
  forward: true
  controllers: 1
faults:
  - {at: 3.3s, for: 600ms, do: isolate, node: "2"}
operations:
  - {at: 3.3s, client: 2, do: put, key: k1, number: 1}
  - {at: 3.4s, client: 1, do: put, key: k1, number: 2}
