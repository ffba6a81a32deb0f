# With the bug hold-leaked of sim/bugs (the file of a snapshot that arrived twice and was taken once is held permanently, and no other is received any more)
# this run fails the check "bounds".
version: 1
seed: 103
profile: standard
nodes: 3
safety: 44.88191s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1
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
  deadline: 10s
faults:
  - {at: 32s, for: 624ms, do: deaf, node: "2"}
  - {at: 37s, when: sends-snapshot, for: 11ms, do: duplicate, ppm: 9375}
  - {at: 37.949340364s, for: 21ms, do: busy, node: "2"}
  - {at: 37.5s, for: 258ms, do: deaf, node: "2"}
operations:
  - {at: 37.7s, client: 1, do: clear, key: k1, target: leader, number: 1}
