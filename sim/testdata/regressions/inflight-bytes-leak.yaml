# With the bug inflight-bytes-leak of sim/bugs (the bytes of answered messages count as under way)
# this run fails the check "promptness".
version: 1
seed: 21
profile: standard
nodes: 2
safety: 1.029s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  message_bytes: 300
  inflight_bytes: 1000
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
  value_bytes: 768
faults: []
operations: []
