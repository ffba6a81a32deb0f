# With the bug lock-repeats-successful-step of sim/bugs (a lock call repeats each successful step until its retry timeout)
# this run fails the check "etcd".
version: 1
seed: 54
profile: standard
nodes: 2
spares: 1
safety: 3.366s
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
disk:
  sync_min: 100us
  sync_max: 2ms
peers:
  found: true
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 3s
  controllers: 4
etcd:
  locks: true
  pause: 4s
faults:
  - {at: 52ms, for: 500us, do: crash-at, node: "2", op: rename, nth: 1}
  - {at: 349ms, for: 1ms, do: cancel, ppm: 125000}
operations: []
