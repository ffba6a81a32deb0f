# With the bug founder-waits-on-failed-disk of sim/bugs (a node whose disk failed while it recorded a founding node neither forms nor exits)
# this run fails the check "founding".
version: 1
seed: 194
profile: standard
nodes: 3
safety: 49ms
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
  sessions: false
  attempt: 2s
  deadline: 2s
faults:
  - {at: 39ms, for: 3ms, do: disk-error, node: "3", op: syncdir, nth: 5}
operations: []
