# The checker took a deposed leader's own entries for committed ones, after a node was rewound.
version: 1
seed: 874811
profile: standard
nodes: 3
safety: 2.71586s
liveness: 30s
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
  latency_max: 5ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 10ms
clients:
  count: 1
  pipeline: 4
  sessions: true
  attempt: 500ms
  deadline: 2s
  forward: true
diverges: true
faults:
  - {at: 1.7s, for: 637ms, do: isolate, node: "2"}
  - {at: 2s, do: crash, node: "3"}
  - {at: 2.192s, for: 5ms, do: rewind, node: "1"}
operations:
  - {at: 1s, client: 1, do: put, key: k1, number: 1}
  - {at: 1s, client: 1, do: put, key: k1, number: 2}
  - {at: 1.07s, client: 1, do: put, key: k1, number: 3}
  - {at: 1.7s, client: 1, do: put, key: k1, number: 4}
