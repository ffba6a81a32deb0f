# With the bug reply-parts-to-first-release of sim/bugs (the leader encodes the optional parts in every reply, although the first release can't decode them)
# this run fails the check "release".
version: 1
seed: 2
profile: standard
nodes: 3
safety: 595ms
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
releases:
  older: 1
  nodes: [3]
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 2s
  controllers: 3
etcd:
  writes: true
  locks: true
faults: []
operations: []
