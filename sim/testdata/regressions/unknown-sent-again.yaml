# With the bug unknown-sent-again of sim/bugs (a client without a session sends a write again whose outcome it does not know)
# this life fails the check "exactly once".
version: 1
seed: 123
profile: standard
nodes: 3
safety: 6.146s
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
  sessions: false
  attempt: 500ms
  deadline: 5s
faults:
  - {at: 100ms, for: 6.45s, do: suspend, node: "3"}
  - {at: 4.5s, for: 110ms, do: short-write, node: "1", nth: 1}
operations:
  - {at: 4.6s, client: 1, do: put, key: k1, number: 1}
