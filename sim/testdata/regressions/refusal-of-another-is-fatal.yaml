# With the bug refusal-of-another-is-fatal of sim/bugs (a founding node exits when a handshake shows that the other side has lost its directory)
# this run fails the check "identity".
version: 1
seed: 234
profile: standard
nodes: 3
safety: 312ms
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
  latency_min: 50us
  latency_max: 1ms
  reorder_ppm: 50000
  reorder_max: 500ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
peers:
  found: true
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 3s
faults:
  - {at: 26ms, for: 5ms, do: disk-error, node: "1", op: sync, nth: 4}
  - {at: 100ms, do: wipe, node: "1", beyond: true}
operations: []
