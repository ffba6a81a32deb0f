# With the bug founder-waits-on-failed-disk of sim/bugs (a node whose disk failed while it recorded a founding node neither forms nor exits)
# this run fails the check "founding".
version: 1
seed: 1000023
profile: standard
nodes: 2
safety: 54ms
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
  found: true
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 3s
faults:
  - {at: 49ms, for: 5ms, do: disk-error, node: "1", op: syncdir, nth: 4}
operations: []
