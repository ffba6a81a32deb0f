# With the bug hand-over-proved-by-old-samples of sim/bugs (the old leader's delays from before its hand-over prove that it is still slow)
# this run fails the check "slowness".
version: 1
seed: 1000097
profile: standard
nodes: 3
safety: 15.160443s
liveness: 60s
node:
  tick: 50ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  avoid_slow_nodes: true
network:
  latency_min: 1ms
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
cost:
  write: 70ms
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 6s
faults: []
operations:
  - {at: 1s, client: 1, do: put, key: k1, number: 1}
  - {at: 2s, client: 1, do: put, key: k1, number: 2}
  - {at: 2.6s, client: 1, do: put, key: k1, number: 3}
  - {at: 3.2s, client: 1, do: put, key: k1, number: 4}
  - {at: 11.2s, client: 1, do: put, key: k1, number: 5}
  - {at: 14s, client: 1, do: put, key: k1, number: 6}
  - {at: 14.7s, client: 1, do: put, key: k1, number: 7}
