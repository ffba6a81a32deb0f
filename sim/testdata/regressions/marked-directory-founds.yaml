# With the bug marked-directory-founds of sim/bugs (a node that is known to have lost its state founds a cluster)
# this run fails the check "founding".
version: 1
seed: 285
profile: standard
nodes: 2
safety: 111ms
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
  count: 1
  pipeline: 1
  sessions: false
  attempt: 2s
  deadline: 2s
replacement: manual
faults:
  - {at: 0s, do: wipe, node: "1", beyond: true}
  - {at: 100ms, do: wipe, node: "2", beyond: true}
operations: []
