# With the bug snapshot-drops-entries of sim/bugs (a snapshot removes entries behind it that the follower has acknowledged)
# this run fails the check "snapshot".
version: 1
seed: 20
profile: standard
nodes: 3
safety: 4.279s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 50
  read_retry_ticks: 1
  snapshot_entries: 1000
  tail_entries: 1
  segment_bytes: 65536
network:
  latency_min: 50us
  latency_max: 20ms
  reorder_max: 500ms
disk:
  sync_min: 100us
  sync_max: 2ms
clients:
  count: 3
  pipeline: 4
  sessions: true
  attempt: 2s
  deadline: 3s
  forward: true
faults:
  - {at: 4.157747s, for: 500us, do: disk-slow, node: "1", latency: 93ms}
operations:
  - {at: 639ms, client: 3, do: clear, key: k1, target: deposed, number: 1}
  - {at: 687ms, client: 1, do: put, key: k1, target: deposed, number: 2}
  - {at: 719ms, client: 3, do: delete, key: k1, target: deposed, number: 3}
  - {at: 760ms, client: 3, do: put, key: k1, target: deposed, number: 4}
  - {at: 800ms, client: 3, do: put, key: k1, target: deposed, number: 5}
  - {at: 1.8s, client: 2, do: put, key: k1, target: deposed, number: 6}
  - {at: 1.8s, client: 2, do: delete, key: k1, target: deposed, number: 7}
  - {at: 1.89s, client: 1, do: put, key: k1, target: deposed, number: 8}
  - {at: 1.907s, client: 2, do: put, key: k1, target: deposed, number: 9}
  - {at: 1.913s, client: 1, do: delete, key: k1, target: deposed, number: 10}
  - {at: 1.926s, client: 3, do: put, key: k1, number: 11}
  - {at: 1.936s, client: 3, do: get, key: k1, target: leader, number: 12}
  - {at: 4.131s, client: 3, do: put, key: k1, target: leader, number: 13}
  - {at: 4.132929s, client: 2, do: clear, key: k1, target: deposed, number: 14}
