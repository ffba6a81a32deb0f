# Once showed a false alarm: a directory whose creation was never synced was expected to survive a power loss.
version: 1
seed: 52100027287
profile: standard
nodes: 1
safety: 515ms
liveness: 30.32416s
node:
  tick: 100ms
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
peers:
  found: true
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 3s
faults:
  - {at: 0s, for: 10ms, do: disk-error, node: "1", op: syncdir, nth: 2}
  - {at: 0s, for: 500ms, do: crash-at, node: "1", op: syncdir, nth: 2}
operations: []
