# With the bug failed-hand-overs-repeat of sim/bugs (a slow leader keeps holding up writes for transfers that fail)
# this run fails the check "transferee".
version: 1
seed: 318
profile: standard
nodes: 5
safety: 12.618s
liveness: 60s
node:
  tick: 50ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 200
  snapshot_entries: 5
  tail_entries: 1
  segment_bytes: 1024
  avoid_slow_nodes: true
  founding_version: 4
network:
  latency_min: 50us
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 2ms
clients:
  count: 4
  pipeline: 8
  sessions: true
  attempt: 2s
  deadline: 6s
  forward: true
  doubling: true
faults:
  - {at: 2.719299s, for: 10s, do: disk-slow, node: "5", latency: 300ms}
  - {at: 2.719299s, for: 10s, do: lose, node: "5", message: MsgTimeoutNow, ppm: 1000000}
operations:
  - {at: 2s, client: 1, do: transfer, node: 5, number: 1}
  - {at: 3.219299s, client: 3, do: put, key: k2, number: 4}
