# With the bug silent-successor-not-superseded of sim/bugs (a successor that has lost its directory blocks the next applicant)
# this run fails the check "liveness".
version: 1
seed: 18
profile: standard
nodes: 3
safety: 2.695436s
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
  deadline: 2s
replacement: automatic
faults:
  - {at: 173ms, do: rot, node: "1", part: log}
  - {at: 173ms, when: is-accepted, for: 1ms, do: disk-error, node: itself, nth: 1}
operations: []
