# With the bug first-item-too-large of sim/bugs (a range whose first item exceeds its limit on bytes returns nothing, so that paging never advances)
# this run fails the check "answer".
version: 1
seed: 2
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
  attempt: 500ms
  deadline: 6s
  padding: 282
faults: []
operations:
  - {at: 0s, client: 1, do: put, key: k1, number: 1}
  - {at: 100ms, client: 1, do: clear, key: k2, number: 2}
