# With the bug behind-taken-for-hanging of sim/bugs (a leader whose disk does not answer waits for a node that can get no snapshot from it)
# this run fails the check "stall".
version: 1
seed: 114
profile: standard
nodes: 4
safety: 6.501s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1
  segment_bytes: 65536
network:
  latency_min: 50us
  latency_max: 5ms
  duplicate_ppm: 20000
  reorder_ppm: 200000
  reorder_max: 50ms
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 1
  sessions: false
  attempt: 500ms
  deadline: 2s
faults:
  - {at: 0s, for: 800ms, do: isolate, node: "3"}
  - {at: 700ms, for: 7s, do: disk-hang, node: "1"}
operations:
  - {at: 600ms, client: 1, do: put, key: k1, target: leader, number: 1}
  - {at: 600ms, client: 1, do: put, key: k1, target: leader, number: 2}
