# With the bug snapshot-drops-entries of sim/bugs (a snapshot removes entries behind it that the follower has acknowledged)
# this run fails the check "snapshot".
version: 1
seed: 44
profile: standard
nodes: 4
safety: 2.13s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1
  segment_bytes: 65536
network:
  latency_min: 50us
  latency_max: 5ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
peers:
  found: true
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 2s
bulk:
  keys: 2
  rounds: 12
replacement: automatic
faults:
  - {at: 2.005s, for: 65ms, do: late, ppm: 250000, latency: 100ms}
operations: []
