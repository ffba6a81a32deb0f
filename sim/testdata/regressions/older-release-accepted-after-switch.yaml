# With the bug older-release-accepted-after-switch of sim/bugs (a handshake does not demand the format version of the state)
# this run fails the check "release".
version: 1
seed: 45
profile: standard
nodes: 5
spares: 1
safety: 1.349s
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
releases:
  older: 2
  nodes: [6]
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 3s
bulk:
  keys: 1
  rounds: 5
faults: []
operations:
  - {at: 1.3s, client: 1, do: add, node: 6, number: 1}
