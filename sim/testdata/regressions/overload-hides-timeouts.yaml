# Refusals for overload kept clients on a faulty node that has a short request timeout.
version: 1
seed: 1
profile: standard
nodes: 3
spares: 1
safety: 12s
liveness: 30.29032s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 15
  pending: 1
  snapshot_entries: 5
  tail_entries: 1000
  segment_bytes: 65536
  history_time: 2s
network:
  latency_min: 1ms
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 10ms
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 8s
  deadline: 8s
  watchers: 24
bulk:
  keys: 50
  rounds: 25
faults:
  - {at: 2s, do: mtu, node: "1", stays: true, bytes: 200}
operations:
  - {at: 4.9s, client: 1, do: put, key: k1, number: 1}
