# With the bug deleted-keys-free of sim/bugs (a range in a transaction visits every deleted key on its way, and is charged only for the live ones)
# this run fails the check "economy".
version: 1
seed: 1
profile: standard
nodes: 1
safety: 1.046s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  apply_bytes: 262144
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
  sessions: true
  attempt: 2s
  deadline: 3s
bulk:
  keys: 225
faults: []
operations:
  - {at: 0s, client: 1, do: command, number: 1, form: delete-most}
  - {at: 0s, client: 1, do: command, number: 2, form: first-key}
  - {at: 0s, client: 1, do: command, number: 3, form: first-key}
  - {at: 0s, client: 1, do: command, number: 4, form: first-key}
  - {at: 0s, client: 1, do: command, number: 5, form: first-key}
  - {at: 0s, client: 1, do: command, number: 6, form: first-key}
