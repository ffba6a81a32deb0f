# With the bug transferee-cannot-forward of sim/bugs (a leader hands over to a voter whose links for forwarded writes are down)
# this run fails the check "transferee".
version: 1
seed: 18
profile: standard
nodes: 3
safety: 41.487s
liveness: 60s
node:
  tick: 50ms
  election_ticks: 10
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
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 6s
  forward: true
faults:
  - {at: 41.4839s, for: 500us, do: cut-forward, node: "1"}
operations:
  - {at: 41.486495s, client: 1, do: transfer, number: 1}
