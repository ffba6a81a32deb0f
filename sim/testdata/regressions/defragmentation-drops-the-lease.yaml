# With the bug defragmentation-drops-the-lease of sim/bugs (defragmentation copies a version that shares its value, without its lease)
# this run fails the check "panic, under seed 203".
version: 1
seed: 203
profile: standard
nodes: 2
safety: 13s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  appends_inflight: 1
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  history_bytes: 500
  knobs:
    defrag_gain_bytes: 85
    defrag_shrink_factor: 1
network:
  latency_min: 500us
  latency_max: 5ms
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
  forward: true
bulk:
  keys: 3
  value_bytes: 188
  rounds: 25
faults: []
operations: []
