# With the bug hand-over-pause-runs-fast of sim/bugs (nodes adopt each other's countdown of the pause, and so count every interval several times)
# this run fails the check "slowness".
version: 1
seed: 62
profile: standard
nodes: 3
safety: 10.07s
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
  latency_min: 50us
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 2
  pipeline: 8
  sessions: true
  attempt: 2s
  deadline: 6s
faults:
  - {at: 2s, for: 7.875s, do: slow, node: "2", latency: 100ms}
operations:
  - {at: 5s, client: 2, do: put, key: k1, number: 1}
  - {at: 5.7s, client: 2, do: put, key: k1, number: 2}
  - {at: 6.846s, client: 1, do: put, key: k1, number: 3}
  - {at: 7s, client: 1, do: put, key: k1, number: 4}
  - {at: 7s, client: 1, do: put, key: k1, number: 5}
  - {at: 7.27s, client: 1, do: put, key: k1, number: 6}
  - {at: 7.57s, client: 1, do: get, key: k1, number: 7}
  - {at: 7.750308s, client: 1, do: put, key: k1, number: 8}
