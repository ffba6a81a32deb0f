# A forwarding link was opened although its MTU dropped the smallest write, so its node stayed ready.
version: 1
seed: 866579
profile: standard
nodes: 3
safety: 601ms
liveness: 30.8062s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 50
  data_bytes: 500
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
  sessions: true
  attempt: 2s
  deadline: 3s
  padding: 500
  forward: true
faults:
  - {at: 600ms, do: mtu, node: "2", bytes: 40, stays: true}
operations:
  - {at: 100ms, client: 1, do: put, key: k1, number: 1}
