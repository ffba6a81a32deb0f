# With the bug late-volume-ignored of sim/bugs (an applicant does not notice that its directory has arrived)
# this run fails the check "replacement".
version: 1
seed: 194
profile: standard
nodes: 3
safety: 123ms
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
  sessions: false
  attempt: 2s
  deadline: 2s
replacement: automatic
faults:
  - {at: 100ms, do: damage-file, node: "3", part: foreign}
operations: []
