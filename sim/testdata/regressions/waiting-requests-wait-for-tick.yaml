# With the bug waiting-requests-wait-for-tick of sim/bugs (requests that wait for a leader are dispatched at the next tick, not when it is known)
# this run fails the check "panic".
version: 1
seed: 26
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
  latency_min: 1ms
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 2
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 6s
faults: []
operations:
  - {at: 2.47s, client: 2, do: transfer, node: 3, number: 1}
  - {at: 2.474s, client: 1, do: get, key: k1, number: 2}
