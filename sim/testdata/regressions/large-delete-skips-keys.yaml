# With the bug large-delete-skips-keys of sim/bugs (a delete of a range counts keys as deleted for which its step had no time left)
# this run fails the check "replay".
version: 1
seed: 18
profile: standard
nodes: 1
safety: 1.326s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  apply_bytes: 10240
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
  keys: 3
  rounds: 3
faults: []
operations: []
