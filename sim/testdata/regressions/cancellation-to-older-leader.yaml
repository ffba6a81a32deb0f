# With the bug cancellation-to-older-leader of sim/bugs (a follower sends a cancellation to a leader whose release closes the connection for it)
# this run fails the check "release".
version: 1
seed: 3
profile: standard
nodes: 3
safety: 1.76s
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
  reorder_ppm: 200000
  reorder_max: 50ms
disk:
  sync_min: 100us
  sync_max: 40ms
releases:
  older: 2
  nodes: [2]
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 3s
  forward: true
faults:
  - {at: 1.3s, for: 375ms, do: isolate, node: "2"}
operations:
  - {at: 307ms, client: 1, do: put, key: k1, number: 1}
