# With the bug automatic-replacement-switches of sim/bugs (an applicant makes the leader switch the format version without an operator)
# this run fails the check "replacement".
version: 1
seed: 9
profile: standard
nodes: 2
spares: 1
safety: 2.561s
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
  deadline: 6s
replacement: automatic
faults:
  - {at: 2.49936s, for: 1ms, do: twin, node: "2", peer: "3"}
  - {at: 2.49936s, for: 750us, do: isolate, node: "2"}
operations: []
