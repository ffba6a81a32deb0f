# With the bug previous-value-left-out of sim/bugs (after a range has overdrawn a transaction's read budget, previous values are left out without notice)
# this run fails the check "answer".
version: 1
seed: 565
profile: standard
nodes: 1
safety: 0s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  knobs:
    txn_read_bytes: 256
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
  commands:
    keys: 4
    operations: 6
    conditions: true
    ranges: true
    previous: true
faults: []
operations:
  - {at: 0s, client: 1, do: command, number: 1, form: txn, seed: 480045}
  - {at: 0s, client: 1, do: command, number: 2, form: put}
  - {at: 600ms, client: 1, do: command, number: 3, form: grant}
  - {at: 700ms, client: 1, do: command, number: 4, form: txn, seed: 338438}
