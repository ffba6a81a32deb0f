# With the bug hand-over-displaces-transfer of sim/bugs (a leader whose disk hangs starts its own leader transfer, and never answers a waiting request for one)
# this run fails the check "panic".
version: 1
seed: 2
profile: standard
nodes: 5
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
  avoid_slow_nodes: true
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
  - {at: 4s, for: 8s, do: disk-low, node: "2"}
  - {at: 4s, for: 8s, do: disk-low, node: "3"}
  - {at: 4s, for: 8s, do: disk-low, node: "4"}
  - {at: 8s, for: 4s, do: disk-hang, node: "1"}
  - {at: 9.25s, for: 3s, do: pause, node: "5"}
operations:
  - {at: 3s, client: 1, do: transfer, node: 1, number: 1}
  - {at: 8.01s, client: 1, do: put, key: k1, number: 2}
  - {at: 9.45s, client: 2, do: transfer, target: leader, number: 3}
