# With the bug hub-sends-half-a-revision of sim/bugs (the hub sends what it has at the end of a step, in the middle of a revision)
# this run fails the check "panic".
version: 1
seed: 4
profile: standard
nodes: 1
safety: 2.472s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  knobs:
    hub_step_changes: 4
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
  sessions: true
  attempt: 2s
  deadline: 6s
  watchers: 3
bulk:
  keys: 8
  rounds: 8
faults: []
operations: []
