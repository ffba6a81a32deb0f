# With the bug appends-merged-out-of-order of sim/bugs (of two appends that wait to be written the later one is written first)
# this life fails the check "panic".
version: 1
seed: 38
profile: standard
nodes: 3
safety: 0s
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
  latency_min: 50us
  latency_max: 5ms
  reorder_ppm: 10000
  reorder_max: 500ms
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 2
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 10s
faults: []
operations:
  - {at: 0s, client: 1, do: delete, key: k1, number: 1}
  - {at: 250ms, client: 2, do: put, key: k1, number: 2}
