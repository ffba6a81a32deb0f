# With the bug transferee-without-links of sim/bugs (a leader hands over to a voter that has signalled that it has no links to a quorum)
# this run fails the check "transferee".
version: 1
seed: 18
profile: standard
nodes: 3
safety: 32.738s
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
faults:
  - {at: 32.733619s, for: 750us, do: cut-append, node: "1"}
operations:
  - {at: 32.736s, client: 1, do: transfer, number: 1}
