# With the bug distance-overrides-limit of sim/bugs (between distant nodes, more batches are in flight than the configuration allows)
# this run fails the check "panic".
version: 1
seed: 5
profile: standard
nodes: 2
safety: 0s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  appends_inflight: 2
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
network:
  latency_min: 500us
  latency_max: 20ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 3
  pipeline: 1
  sessions: false
  attempt: 2s
  deadline: 6s
faults: []
operations:
  - {at: 900ms, client: 3, do: put, key: k1, number: 1}
  - {at: 900ms, client: 1, do: put, key: k1, number: 2}
  - {at: 900ms, client: 2, do: put, key: k1, number: 3}
