# A false alarm (seed 310139321): an older LOG-END replaces one that an earlier fault has extended.
# It is shorter but complete, so the node may start.
version: 1
seed: 310139321
profile: standard
nodes: 3
spares: 1
safety: 1.752863s
liveness: 30.97768s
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
  sync_min: 100us
  sync_max: 10ms
clients:
  count: 1
  pipeline: 1
  sessions: false
  attempt: 500ms
  deadline: 3s
faults:
  - {at: 1.552771s, for: 147ms, do: damage-file, node: "2", part: older}
  - {at: 1.652771s, do: damage-file, node: "2", part: extended}
operations: []
