# With the bug previous-value-left-out of sim/bugs (after a range has overdrawn the read budget, a transaction silently omits previous values)
# this run fails the check "answer".
version: 1
seed: 1219
profile: standard
nodes: 1
safety: 4.903s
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
    txn_read_bytes: 1016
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
  attempt: 500ms
  deadline: 6s
  controllers: 1
  commands:
    keys: 2
    operations: 3
    value_bytes: 1000
    conditions: true
    ranges: true
    previous: true
faults: []
operations:
  - {at: 4.8s, client: 1, do: command, number: 1, form: txn, seed: 361164}
  - {at: 4.9s, client: 1, do: command, number: 2, form: txn, seed: 475411}
