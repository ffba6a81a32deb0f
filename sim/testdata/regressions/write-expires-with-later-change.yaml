# With the bug write-expires-with-later-change of sim/bugs (a write that follows a later change of members in the log expires only with that change)
# this run fails the check "panic".
version: 1
seed: 2
profile: standard
nodes: 2
spares: 1
safety: 13s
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
  count: 4
  pipeline: 1
  sessions: false
  attempt: 10s
  deadline: 10s
faults:
  - {at: 4s, for: 8s, do: disk-hang, node: follower}
operations:
  - {at: 4.1s, client: 1, do: put, key: k1, number: 1}
  - {at: 4.2s, client: 2, do: put, key: k1, number: 2}
  - {at: 5s, client: 3, do: put, key: k1, number: 3}
  - {at: 7s, client: 4, do: add, node: 3, number: 4}
