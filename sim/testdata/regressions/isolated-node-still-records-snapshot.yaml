# n2 receives a snapshot and is cut off for good. Its slow disk has not recorded the snapshot when
# the run ends, so its store rightly still holds it.
version: 1
seed: 2100399
profile: standard
nodes: 3
safety: 1.08s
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
  sessions: false
  attempt: 2s
  deadline: 2s
faults:
  - {at: 545ms, for: 1ms, do: disk-slow, node: "2", latency: 610ms}
  - {at: 600ms, do: stop, node: "3"}
  - {at: 850ms, do: isolate, node: "2", stays: true}
operations:
  - {at: 700ms, client: 1, do: put, key: k1, number: 1}
