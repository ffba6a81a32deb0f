# With the bug waiting-request-dropped of sim/bugs (a turn that reaches its limit of work drops a waiting request, which then waits for its deadline)
# this run fails the check "panic".
version: 1
seed: 8
profile: standard
nodes: 2
safety: 4.875s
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
    turn_work: 985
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
  watchers: 3
faults:
  - {at: 569ms, for: 2s, do: disk-hang, node: "2"}
operations: []
