# With the bug first-identity-accepted of sim/bugs (a node that has served founds its cluster again with its identity from before the founding)
# this run fails the check "start".
version: 1
seed: 3
profile: standard
nodes: 1
spares: 1
safety: 276ms
liveness: 60s
node:
  tick: 100ms
  election_ticks: 3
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
  deadline: 3s
faults:
  - {at: 100ms, when: starts, do: crash-all}
  - {at: 200ms, do: stop, node: "1"}
operations: []
