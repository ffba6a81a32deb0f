# With the bug deposed-leader-keeps-writes of sim/bugs (a deposed leader whose disk hangs keeps its writes waiting until their deadline)
# this run fails the check "panic".
version: 1
seed: 20
profile: standard
nodes: 3
safety: 6.457519212s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1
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
  sessions: false
  attempt: 2s
  deadline: 3s
  holders: 5
faults:
  - {at: 4.84s, for: 1.2s, do: disk-hang, node: "3"}
  - {at: 4.5s, for: 450ms, do: isolate, node: "1"}
operations: []
