# Once showed: a founding node restarted after a failed sync of its directory, reported founding nodes that a power loss then made it forget, and never formed.
version: 1
seed: 1600130
profile: standard
nodes: 6
safety: 1.045129s
liveness: 51.15s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
network:
  latency_min: 500us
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
  attempt: 500ms
  deadline: 3s
faults:
  - {at: 47ms, for: 11ms, do: disk-error, node: "4", op: syncdir, nth: 8}
  - {at: 100ms, do: wipe, node: "2", beyond: true}
  - {at: 965ms, for: 1ms, do: partition, groups: [[1, 2, 4, 5], [3, 6]]}
  - {at: 980ms, do: crash-all}
operations: []
