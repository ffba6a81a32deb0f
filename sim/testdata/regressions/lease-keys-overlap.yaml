# With the bug lease-keys-overlap of sim/bugs (the two halves of a lease's list of keys share their memory after a split)
# this run fails the check "replay".
version: 1
seed: 3
profile: standard
nodes: 1
safety: 2.109s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 50
  apply_bytes: 10240
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  knobs:
    lease_part_keys: 4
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
bulk:
  keys: 20
  rounds: 9
faults: []
operations: []
