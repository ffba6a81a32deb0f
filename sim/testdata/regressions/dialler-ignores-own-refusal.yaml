# With the bug dialler-ignores-own-refusal of sim/bugs (the dialler links to a peer that it has refused)
# this run fails the check "handshake".
version: 1
seed: 7
profile: standard
nodes: 1
safety: 0s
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
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
peers:
  strays: [{at: 50.705ms, node: 1, wrong: founders}]
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 2s
faults: []
operations: []
