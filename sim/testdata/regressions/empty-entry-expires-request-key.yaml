# A false alarm: the model let a new leader's empty entry expire a request key.
version: 1
seed: 205450496
profile: standard
nodes: 3
spares: 1
safety: 10s
liveness: 38.154s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  request_key_time: 1s
  knobs:
    request_keys_expired: 1
network:
  latency_min: 500us
  latency_max: 1ms
disk:
  sync_min: 100us
  sync_max: 10ms
clients:
  count: 1
  pipeline: 1
  sessions: false
  attempt: 500ms
  deadline: 3s
bulk:
  keys: 6
  rounds: 25
faults:
  - {at: 1.48s, for: 560ms, do: partition, groups: [[1, 4], [2, 3]]}
operations:
  - {at: 1s, client: 1, do: transfer, node: 1, number: 1}
  - {at: 3.77s, client: 1, do: transfer, node: 1, number: 2}
