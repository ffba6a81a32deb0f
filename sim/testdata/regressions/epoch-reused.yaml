# With the bug epoch-reused of sim/bugs (a restarted node goes on under the epoch of its last start)
# this life fails the check "fatal".
version: 1
seed: 1
profile: standard
nodes: 1
safety: 2.03722s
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
  latency_min: 1ms
  latency_max: 1ms
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 5s
faults:
  - {at: 1.876s, for: 27ms, do: disk-full, node: "1"}
operations:
  - {at: 0s, client: 1, do: put, key: k1, number: 1}
  - {at: 1.9s, client: 1, do: put, key: k1, number: 2}
