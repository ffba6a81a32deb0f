# With the bug repeated-switch-sets-limits of sim/bugs (a second command to switch replaces the limits)
# this run fails the check "replay".
version: 1
seed: 26933
profile: ""
nodes: 3
safety: 4s
liveness: 30s
node:
  tick: 50ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 0
  snapshot_entries: 50
  tail_entries: 10
  segment_bytes: 16384
  history_bytes: 100
network:
  latency_min: 500us
  latency_max: 5ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 10ms
old_log:
  format: 2
  entries: 4
clients:
  count: 3
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 6s
  commands:
    operations: 1
faults: []
operations:
  - {at: 1500ms, client: 1, do: command, number: 1, form: set-limits, seed: 2}
  - {at: 2s, client: 1, do: command, number: 2, form: upgrade, seed: 4}
