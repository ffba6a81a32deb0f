# With the bug retry-reads-intermediate-state of sim/bugs (the retry of a transaction repeats a read without the writes that came before it in the transaction)
# this run fails the check "answer".
version: 1
seed: 144
profile: standard
nodes: 1
safety: 2.203s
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
  sessions: false
  attempt: 2s
  deadline: 3s
  commands:
    keys: 2
    operations: 6
    conditions: true
    ranges: true
    request_keys: true
bulk:
  keys: 1
faults: []
operations:
  - {at: 2.2s, client: 1, do: command, number: 1, form: txn, seed: 570686}
  - {at: 2.2s, client: 1, do: command, number: 2, form: repeat}
