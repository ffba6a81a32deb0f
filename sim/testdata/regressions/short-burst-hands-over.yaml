# With the bug short-burst-hands-over of sim/bugs (a leader hands over after a burst of delays that is already over)
# this run fails the check "slowness".
version: 1
seed: 84
profile: standard
nodes: 3
safety: 3.073018s
liveness: 60s
node:
  tick: 50ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  avoid_slow_nodes: true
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
  deadline: 6s
faults:
  - {at: 1s, for: 1.75s, do: disk-slow, node: "1", latency: 30ms}
operations:
  - {at: 1.4s, client: 1, do: put, key: k1, number: 1}
  - {at: 1.59s, client: 1, do: put, key: k1, number: 2}
