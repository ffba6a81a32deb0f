# With the bug refusal-after-unknown of sim/bugs (a client tells a write as refused when its last attempt was, though an earlier one may have had an effect)
# this life fails the check "linearizability".
version: 1
seed: 11
profile: standard
nodes: 2
safety: 18.193s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  apply_bytes: 1
  data_bytes: 500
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
  pipeline: 8
  sessions: true
  attempt: 500ms
  deadline: 10s
faults:
  - {at: 13.35s, for: 1.53s, do: deaf, node: "2"}
operations:
  - {at: 3s, client: 1, do: put, key: k1, target: leader, number: 1}
  - {at: 3s, client: 1, do: put, key: k2, number: 2}
  - {at: 3.1s, client: 1, do: put, key: k1, number: 3}
  - {at: 11s, client: 1, do: delete, key: k1, target: leader, number: 4}
  - {at: 13.4s, client: 1, do: put, key: k1, number: 5}
  - {at: 13.5s, client: 1, do: put, key: k1, target: leader, number: 6}
