# With the bug new-command-to-older-leader of sim/bugs (a follower forwards a command that the release of its leader cannot decode)
# this run fails the check "release".
version: 1
seed: 21
profile: standard
nodes: 3
safety: 7.508s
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
  older: 2
  nodes: [1]
  switches: [0s, 0s, 0s, 0s, 7.50642s]
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 6s
faults: []
operations: []
