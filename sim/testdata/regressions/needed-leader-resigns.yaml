# With the bug needed-leader-resigns of sim/bugs (a stalled leader resigns although the other voters are no quorum, so that reads stop too)
# this run fails the check "patience".
version: 1
seed: 39
profile: standard
nodes: 3
safety: 6.280919s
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
  attempt: 500ms
  deadline: 6s
  padding: 375
faults:
  - {at: 100ms, for: 646ms, do: clog, node: "3"}
  - {at: 200ms, do: starve, node: "2", ppm: 1, period: 100ms}
  - {at: 432ms, for: 3.472s, do: mtu, node: "2", bytes: 500}
  - {at: 432ms, for: 3.472s, do: isolate, node: "3"}
operations:
  - {at: 577.398ms, client: 1, do: txn, key: k1, number: 110}
