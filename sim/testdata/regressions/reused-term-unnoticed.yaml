# With the bug reused-term-unnoticed of sim/bugs (two logs count as equal if their terms are)
# this run fails the check "contradiction".
version: 1
seed: 1000047
profile: standard
nodes: 3
safety: 740ms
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
  latency_max: 20ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 2s
diverges: true
faults:
  - {at: 628ms, for: 57ms, do: rewind, node: "1"}
  - {at: 630ms, for: 42ms, do: isolate, node: "2"}
operations:
  - {at: 600ms, client: 1, do: put, key: k1, number: 1}
