# With the bug read-without-round-in-new-term of sim/bugs (a new leader answers a follower's read before it has applied an entry of its own term)
# this run fails the check "read".
version: 1
seed: 1
profile: standard
nodes: 2
safety: 1.783s
liveness: 107.96472s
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
  count: 1
  pipeline: 1
  sessions: false
  attempt: 500ms
  deadline: 2s
faults:
  - {at: 1.7s, do: crash, node: "2"}
operations:
  - {at: 690ms, client: 1, do: clear, key: k1, number: 1}
