# The check of catching up gave a snapshot in tiny chunks no more time than any other.
version: 1
seed: 880150
profile: standard
nodes: 2
spares: 1
safety: 0s
liveness: 343.78371s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  knobs:
    snapshot_chunk_bytes: 264
network:
  latency_min: 50us
  latency_max: 20ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 6s
  padding: 49152
faults: []
operations:
  - {at: 100ms, client: 1, do: put, key: k1, number: 1}
  - {at: 900ms, client: 1, do: add, node: 3, number: 2}
  - {at: 2.2s, client: 1, do: transfer, number: 3}
