# With the bug replacement-switches-despite-older-member of sim/bugs (the switch for a replacement ignores the members of an older release)
# this run fails the check "release".
version: 1
seed: 718
profile: standard
nodes: 3
safety: 3.570595s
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
  latency_min: 50us
  latency_max: 20ms
disk:
  sync_min: 1ms
  sync_max: 1ms
releases:
  older: 1
  nodes: [1]
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 2s
replacement: manual
faults:
  - {at: 2.54s, for: 3ms, do: rewind, node: "3"}
operations:
  - {at: 2.47s, client: 1, do: put, key: k1, number: 1}
