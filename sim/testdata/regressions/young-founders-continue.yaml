# With the bug young-founders-continue of sim/bugs (several founders serve their empty cluster in sight of a member of the earlier one)
# this run fails the check "contradiction".
version: 1
seed: 277
profile: standard
nodes: 2
spares: 1
safety: 1.336s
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
  deadline: 2s
diverges: true
faults:
  - {at: 1.16s, for: 1ms, do: wipe, node: "1", beyond: true}
  - {at: 1.16s, for: 1ms, do: wipe, node: "2", beyond: true}
  - {at: 1.162s, for: 3ms, do: crash, node: "3"}
operations:
  - {at: 100ms, client: 1, do: add, node: 3, number: 1}
