# With the bug snapshot-name-not-durable of sim/bugs (the directory is not synced after a snapshot gets its name)
# this run fails the check "panic".
version: 1
seed: 1
profile: standard
nodes: 1
safety: 3.001s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  snapshot_bytes: 500
  tail_entries: 1000
  segment_bytes: 1024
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
  controllers: 2
  etcd_watchers: 1
faults:
  - {at: 3s, do: crash, node: "1"}
operations: []
