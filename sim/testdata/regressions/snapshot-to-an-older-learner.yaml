# Once showed: the simulator let a snapshot reach a node of an older release, whose handshake a real node refuses.
version: 1
seed: 5
profile: standard
nodes: 2
spares: 3
safety: 5.098s
liveness: 30s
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
releases:
  older: 3
  nodes: [5]
clients:
  count: 1
  pipeline: 1
  sessions: false
  attempt: 500ms
  deadline: 3s
  holders: 1
  ttl_keys: true
faults:
  - {at: 4.7s, do: crash, node: "1"}
operations:
  - {at: 3s, client: 1, do: add, node: 5, number: 1}
  - {at: 3s, client: 1, do: add, node: 3, number: 2}
  - {at: 4s, client: 1, do: promote, node: 3, number: 3}
