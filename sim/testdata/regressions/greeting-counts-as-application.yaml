# With the bug greeting-counts-as-application of sim/bugs (a process that dials the leader is taken for an applicant, wherever it runs)
# this run fails the check "replacement".
version: 1
seed: 3
profile: standard
nodes: 3
spares: 1
safety: 103ms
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
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 1
  sessions: false
  attempt: 2s
  deadline: 3s
replacement: manual
faults:
  - {at: 100ms, do: wipe, node: "3"}
  - {at: 102ms, do: twin, node: "3", peer: "4"}
operations: []
