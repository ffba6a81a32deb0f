# With the bug result-lost-when-ring-grows of sim/bugs (a session's oldest result is lost when there is room for more)
# this run fails the check "restore".
version: 1
seed: 13
profile: standard
nodes: 1
safety: 0s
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
  latency_min: 50us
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
  deadline: 2s
faults: []
operations:
  - {at: 100ms, client: 1, do: command, number: 1, form: first-key}
  - {at: 100ms, client: 1, do: command, number: 2, form: first-key}
  - {at: 100ms, client: 1, do: command, number: 3, form: first-key}
  - {at: 100ms, client: 1, do: command, number: 4, form: first-key}
  - {at: 100ms, client: 1, do: command, number: 5, form: first-key}
