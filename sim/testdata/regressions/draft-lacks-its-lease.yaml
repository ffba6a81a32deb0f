# With the bug draft-lacks-its-lease of sim/bugs (a version that was allocated ahead of the writer does not get the id of its lease)
# this run fails the check "state".
version: 1
seed: 15
profile: standard
nodes: 3
safety: 2.87s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 2
  request_ticks: 50
  read_retry_ticks: 1
  snapshot_entries: 1000
  tail_entries: 1
  segment_bytes: 65536
network:
  latency_min: 500us
  latency_max: 20ms
  reorder_ppm: 7500
  reorder_max: 500ms
disk:
  sync_min: 100us
  sync_max: 2ms
clients:
  count: 1
  pipeline: 8
  sessions: false
  attempt: 500ms
  deadline: 3s
  watchers: 8
  holders: 4
  ttl_keys: true
invalid_changes: 3
faults: []
operations:
  - {at: 1.299684s, client: 1, do: put, key: k1, target: deposed, number: 1}
  - {at: 1.309s, client: 1, do: put, key: k1, number: 2}
