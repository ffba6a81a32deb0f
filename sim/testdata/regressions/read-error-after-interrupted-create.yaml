# A read error hit the empty log that an interrupted Create had left. The node took that for data
# without an identity, and this run failed the check "start".
version: 1
seed: 9100005283
profile: standard
nodes: 1
safety: 1.643s
liveness: 30.12936s
node:
  tick: 100ms
  election_ticks: 3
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
  - {at: 0s, for: 105ms, do: crash-at, node: "1", op: syncdir, nth: 5}
  - {at: 3ms, for: 750us, do: crash-at, node: "1", op: sync, nth: 3}
  - {at: 103ms, do: wipe, node: "1", beyond: true}
  - {at: 1.641506s, for: 750us, do: disk-error, node: "1", op: read, nth: 9}
operations: []
