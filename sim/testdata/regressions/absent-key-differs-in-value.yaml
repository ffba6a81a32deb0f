# With the bug absent-key-differs-in-value of sim/bugs (a compare of values takes an absent key for one with an empty value)
# this run fails the check "replay".
version: 1
seed: 7
profile: standard
nodes: 1
safety: 0s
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
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 2s
  commands:
    operations: 1
    conditions: true
faults: []
operations:
  - {at: 700ms, client: 1, do: command, number: 1, form: txn, seed: 653835}
