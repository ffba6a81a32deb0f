# With the bug resigned-leader-refuses-writes of sim/bugs (a leader that resigns reports its open writes as refused, although its successor may commit them)
# this run fails the check "refusal".
version: 1
seed: 64
profile: standard
nodes: 3
safety: 0s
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
  deadline: 3s
faults:
  - {at: 0s, do: mtu, node: "3", bytes: 500, stays: true}
operations: []
