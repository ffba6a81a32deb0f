# With the bug compared-keys-free of sim/bugs (the keys that a compare visits do not count towards the work of a step)
# this run fails the check "economy".
version: 1
seed: 13
profile: standard
nodes: 1
safety: 1.005s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  apply_bytes: 32768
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
  deadline: 2s
bulk:
  keys: 225
faults: []
operations:
  - {at: 1.3s, client: 1, do: command, number: 1, form: compare-all}
