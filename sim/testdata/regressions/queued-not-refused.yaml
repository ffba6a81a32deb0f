# With the bug queued-not-refused of sim/bugs (a node that loses the leadership forgets the requests that wait for an entry)
# this life fails the check "panic".
version: 1
seed: 17
profile: standard
nodes: 3
safety: 901ms
liveness: 60s
node:
  tick: 100ms
  election_ticks: 3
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
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 2s
faults:
  - {at: 580ms, for: 320ms, do: pause, node: "1"}
operations:
  - {at: 600ms, client: 1, do: put, key: k1, number: 1}
