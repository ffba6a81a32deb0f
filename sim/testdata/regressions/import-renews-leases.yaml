# With the bug import-renews-leases of sim/bugs (an imported lease gets its entire time to live again)
# this run fails the check "restore".
version: 1
seed: 33
profile: standard
nodes: 1
safety: 23s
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
bulk:
  keys: 1
  rounds: 15
faults: []
operations: []
