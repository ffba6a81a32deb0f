# A learner of an older release is added before the first upgrade of a new cluster. The leader
# assumed the founders' version for it, and proposed an upgrade that it cannot apply.
version: 1
seed: 205765956
profile: standard
nodes: 3
spares: 1
safety: 1.024s
liveness: 31.2144s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  appends_inflight: 1
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  founding_version: 4
  memory_bytes: 4000
  knobs:
    defrag_gain_bytes: 235
network:
  latency_min: 1ms
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 40ms
peers:
  found: true
releases:
  older: 1
  nodes: [4]
clients:
  count: 1
  pipeline: 1
  sessions: false
  attempt: 2s
  deadline: 3s
faults:
  - {at: 700ms, for: 250ms, do: late, ppm: 70313, latency: 100ms}
operations:
  - {at: 830ms, client: 1, do: transfer, node: 1, number: 1}
  - {at: 1s, client: 1, do: add, node: 4, number: 2}
