# With the bug read-joins-round of sim/bugs (a read joins the round that is under way)
# this life fails the check "read".
version: 1
seed: 248
profile: standard
nodes: 2
safety: 15ms
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
network:
  latency_min: 500us
  latency_max: 5ms
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 3
  pipeline: 8
  sessions: true
  attempt: 2s
  deadline: 10s
faults: []
operations:
  - {at: 20.45s, client: 1, do: put, key: k1, number: 1}
  - {at: 20.45s, client: 3, do: put, key: k1, number: 2}
  - {at: 20.497s, client: 3, do: get-at, key: k1, node: 1, number: 3}
  - {at: 20.508s, client: 2, do: get, key: k1, number: 4}
