# With the bug write-to-winner-waits of sim/bugs (a write that reaches the winner of an election just before it wins waits for a timer)
# this run fails the check "promptness".
version: 1
seed: 21
profile: standard
nodes: 2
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
  - {at: 3s, client: 2, do: put, key: k1, number: 1}
  - {at: 3.458s, client: 2, do: transfer, node: 1, number: 2}
  - {at: 3.46s, client: 1, do: get, key: k1, number: 3}
