# A false alarm: 24 watchers left a node with a hung disk only two at a time.
version: 1
seed: 205443501
profile: standard
nodes: 3
spares: 1
safety: 12s
liveness: 30.29032s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  pending: 2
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
  - {at: 8.09s, for: 1.052s, do: one-way, node: "2"}
  - {at: 9.006s, for: 57ms, do: disk-low, node: "1"}
  - {at: 9.876293s, for: 1ms, do: disk-error, node: "1", op: write, nth: 1}
  - {at: 10s, do: disk-hang, node: "2", stays: true}
operations:
  - {at: 4.958883s, client: 1, do: command, number: 1, form: keep-values}
