# With the bug segment-ended-unsynced of sim/bugs (the end of a segment is not synced before the next one begins)
# this life fails the check "panic".
version: 1
seed: 49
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
  segment_bytes: 1024
network:
  latency_min: 1ms
  latency_max: 1ms
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 8
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 10s
faults: []
operations:
  - {at: 0s, client: 5, do: put, key: k1, number: 1}
  - {at: 0s, client: 6, do: delete, key: k1, number: 2}
  - {at: 0s, client: 7, do: delete, key: k1, target: leader, number: 3}
  - {at: 0s, client: 8, do: delete, key: k1, number: 4}
