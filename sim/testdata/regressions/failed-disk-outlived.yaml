# With the bug failed-disk-outlived of sim/bugs (a node keeps running after its disk failed during a snapshot, and never catches up)
# this run fails the check "disk".
version: 1
seed: 3
profile: standard
nodes: 1
safety: 547ms
liveness: 60s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 5
  tail_entries: 1000
  segment_bytes: 1024
network:
  latency_min: 1ms
  latency_max: 1ms
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 3
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 2s
faults:
  - {at: 350ms, for: 230ms, do: disk-error, node: "1", op: syncdir, nth: 2}
operations:
  - {at: 0s, client: 2, do: put, key: k1, number: 1}
  - {at: 0s, client: 3, do: put, key: k1, target: leader, number: 2}
  - {at: 0s, client: 1, do: put, key: k1, number: 3}
  - {at: 0s, client: 3, do: put, key: k1, target: leader, number: 4}
