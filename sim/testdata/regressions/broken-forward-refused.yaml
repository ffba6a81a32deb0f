# With the bug broken-forward-refused of sim/bugs (a request whose connection broke after it was sent is refused, and so sent again)
# this run fails the check "forward".
version: 1
seed: 6
profile: standard
nodes: 3
safety: 2.638s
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
  latency_min: 50us
  latency_max: 20ms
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
  controllers: 2
  etcd_watchers: 2
etcd:
  writes: true
  pause: 1s
faults:
  - {at: 2.629s, for: 500us, do: break-forward, ppm: 46875}
operations: []
