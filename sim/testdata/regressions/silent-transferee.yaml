# With the bug silent-transferee of sim/bugs (a leader hands over to a voter that no longer responds to its heartbeats)
# this run fails the check "transferee".
version: 1
seed: 53
profile: standard
nodes: 3
safety: 35.021s
liveness: 60s
node:
  tick: 50ms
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
  sessions: true
  attempt: 2s
  deadline: 6s
faults:
  - {at: 34.498364s, for: 436ms, do: lose, node: "1", message: MsgHeartbeatResp, ppm: 1000000}
operations:
  - {at: 34.918099s, client: 1, do: put, key: k1, number: 60}
  - {at: 35.018099s, client: 1, do: transfer, number: 61}
