# With the bug applied-index-kept of sim/bugs (a restarted node takes its commit index for applied, though its data is the snapshot's)
# this life fails the check "panic".
version: 1
seed: 1
profile: standard
nodes: 2
safety: 1.429s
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
  - {at: 1.2s, do: crash-at, node: "1", op: recovery, nth: 1}
operations:
  - {at: 0s, client: 1, do: put, key: k1, number: 1}
