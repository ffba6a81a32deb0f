# With the bug idle-watch-gets-no-progress of sim/bugs (an idle watch gets no periodic progress notification)
# this run fails the check "etcd".
version: 1
seed: 2
profile: standard
nodes: 1
safety: 1ns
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
  etcd_watchers: 1
replacement: manual
faults: []
operations:
  - {at: 8.7s, client: 1, do: replace, node: 1, number: 1}
