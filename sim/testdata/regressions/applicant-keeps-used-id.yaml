# With the bug applicant-keeps-used-id of sim/bugs (an applicant whose random id a member has waits permanently)
# this run fails the check "liveness".
version: 1
seed: 367
profile: standard
nodes: 3
safety: 9s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  founding_version: 4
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
  - {at: 3.981251s, for: 475.82ms, do: rot, node: "3", part: identity}
  - {at: 6.459071s, do: crash-at, node: "3", nth: 10}
  - {at: 8.206251s, for: 1ms, do: same-id, node: "3"}
operations: []
