# With the bug restarted-node-ignores-transfer of sim/bugs (with leader leases a node that has just restarted ignores a transfer, so writes pause until it expires)
# this run fails the check "promptness".
version: 1
seed: 21
profile: standard
nodes: 2
safety: 3.517s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  lease_reads: true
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
  attempt: 500ms
  deadline: 6s
faults:
  - {at: 3s, do: stop, node: "1"}
operations:
  - {at: 3.5s, client: 1, do: transfer, node: 1, number: 1}
