# Once showed: the only healthy node was listed as slow, because its round trips waited for starved peers.
version: 1
seed: 5670
profile: standard
nodes: 3
safety: 5.562s
liveness: 30s
node:
  tick: 50ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  avoid_slow_nodes: true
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
  sessions: true
  attempt: 2s
  deadline: 6s
faults:
  - {at: 0s, for: 5s, do: starve, node: "1", ppm: 12500, period: 100ms}
  - {at: 0s, for: 5s, do: starve, node: "2", ppm: 12500, period: 100ms}
operations: []
