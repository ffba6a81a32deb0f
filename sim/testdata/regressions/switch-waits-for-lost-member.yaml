# With the bug switch-waits-for-lost-member of sim/bugs (the switch for a replacement waits for a report of the member that is lost)
# this run fails the check "liveness".
version: 1
seed: 197
profile: standard
nodes: 3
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
  deadline: 3s
replacement: manual
faults:
  - {at: 0s, do: wipe, node: "2"}
operations: []
