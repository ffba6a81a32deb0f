# With the bug unreadable-identity-taken-for-damage of sim/bugs (a founding node calls its identity damaged if it fails to read it)
# this run fails the check "start".
version: 1
seed: 471240906
profile: standard
nodes: 4
safety: 4.88s
liveness: 30.08184s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
network:
  latency_min: 500us
  latency_max: 20ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 2ms
peers:
  found: true
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 6s
faults:
  - {at: 0s, for: 34ms, do: crash-at, node: "1", op: syncdir, nth: 6}
  - {at: 1.204603s, for: 750us, do: crash, node: "4"}
  - {at: 1.204603s, for: 750us, do: disk-error, node: "4", op: read, nth: 1}
  - {at: 2.599891s, for: 70.313us, do: disk-error, node: "4", op: read, nth: 1}
  - {at: 2.69s, for: 2.25s, do: disk-error, node: "2", op: read, nth: 19}
  - {at: 2.978891s, do: crash, node: "2"}
  - {at: 4.356891s, for: 562.5us, do: partition, groups: [[2, 3, 4], [1]]}
  - {at: 4.879891s, do: swap-disks, node: "3", part: log}
operations: []
