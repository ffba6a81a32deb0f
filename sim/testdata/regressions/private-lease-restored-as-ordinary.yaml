# With the bug private-lease-restored-as-ordinary of sim/bugs (a node that starts from a snapshot keeps leases that the others remove)
# this run fails the check "state".
version: 1
seed: 27
profile: standard
nodes: 2
safety: 13.590476s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  snapshot_bytes: 5000
  tail_entries: 1000
  segment_bytes: 65536
network:
  latency_min: 50us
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
  deadline: 2s
  holders: 5
  ttl_keys: true
faults:
  - {at: 13.201s, for: 5ms, do: short-write, node: "2", nth: 1}
operations: []
