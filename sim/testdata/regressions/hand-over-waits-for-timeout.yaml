# With the bug hand-over-waits-for-timeout of sim/bugs (with leader leases the followers deny the successor their votes, so a transfer ends by a timeout)
# this run fails the check "promptness".
version: 1
seed: 21
profile: standard
nodes: 3
safety: 2.370002s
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
  - {at: 2.1s, do: stop, node: "1"}
operations:
  - {at: 2.32s, client: 1, do: transfer, number: 1}
