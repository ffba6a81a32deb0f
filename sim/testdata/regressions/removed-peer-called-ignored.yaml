# With the bug removed-peer-called-ignored of sim/bugs (a node warns of a removed node in its setting peers, and advises to add it)
# this run fails the check "identity".
version: 1
seed: 5
profile: standard
nodes: 2
safety: 1.001s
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
  count: 1
  pipeline: 1
  sessions: false
  attempt: 2s
  deadline: 6s
faults: []
operations:
  - {at: 100ms, client: 1, do: remove, node: 2, number: 1}
