# Once showed a false alarm: a founder was expected to heed a greeting that its older release refuses unread.
version: 1
seed: 52000005819
profile: standard
nodes: 3
safety: 3.348s
liveness: 50.26464s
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
releases:
  older: 1
  nodes: [3]
clients:
  count: 1
  pipeline: 1
  sessions: false
  attempt: 2s
  deadline: 3s
replacement: automatic
faults:
  - {at: 100ms, do: wipe, node: "3"}
  - {at: 1.9s, do: wipe, node: "2", beyond: true}
  - {at: 1.9s, do: wipe, node: "1", beyond: true}
operations:
  - {at: 1s, client: 1, do: replace, node: 3, number: 1}
