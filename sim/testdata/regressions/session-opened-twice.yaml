# With the bug session-opened-twice of sim/bugs (a session that is opened again under its nonce is another one)
# this life fails the check "panic".
version: 1
seed: 14
profile: standard
nodes: 3
safety: 1.755s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  sessions_max: 3
network:
  latency_min: 1ms
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 3
  pipeline: 4
  sessions: true
  attempt: 2s
  deadline: 2s
faults:
  - {at: 1.575s, do: rot, node: "1", part: end}
operations:
  - {at: 1.67s, client: 3, do: delete, key: k1, target: leader, number: 1}
  - {at: 1.77s, client: 1, do: put, key: k1, target: leader, number: 2}
  - {at: 1.77s, client: 2, do: delete, key: k1, number: 3}
  - {at: 1.775s, client: 1, do: put, key: k1, target: leader, number: 4}
