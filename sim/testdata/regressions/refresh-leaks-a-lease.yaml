# With the bug refresh-leaks-a-lease of sim/bugs (a put with a time to live leaves the key's former lease behind)
# this run fails the check "replay".
version: 1
seed: 15
profile: standard
nodes: 1
safety: 5.683s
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
  deadline: 2s
  holders: 1
  ttl_keys: true
faults: []
operations: []
