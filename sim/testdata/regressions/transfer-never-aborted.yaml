# With the bug transfer-never-aborted of sim/bugs (a leader never gives up on the successor that it named)
# this run fails the check "promptness".
version: 1
seed: 55
profile: standard
nodes: 3
safety: 0s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
network:
  latency_min: 1ms
  latency_max: 1ms
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 2s
faults:
  - {at: 0s, do: wipe, node: "3"}
operations:
  - {at: 430ms, client: 1, do: transfer, node: 3, number: 1}
