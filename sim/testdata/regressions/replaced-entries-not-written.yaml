# A follower's disk is slow while it records a snapshot. Meanwhile it gets an entry that does not
# commit, and a new leader replaces that entry. This plan exposes the planted bug of the same name.
version: 1
seed: 31
profile: standard
nodes: 5
safety: 12s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 16
  tail_entries: 8
  segment_bytes: 65536
network:
  latency_min: 500us
  latency_max: 2ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 8
  sessions: false
  attempt: 2s
  deadline: 2s
faults:
  - {at: 1s, for: 4s, do: isolate, node: "5"}
  - {at: 5s, when: sends-snapshot, for: 100ms, do: disk-slow, node: "5", latency: 3s}
  - {at: 5020ms, for: 1200ms, do: partition, groups: [[1, 5], [2, 3, 4]]}
operations:
  - {at: 1.5s, client: 1, do: transfer, node: 1, number: 1}
  - {at: 2000ms, client: 1, do: put, key: k1, target: leader, number: 2}
  - {at: 2100ms, client: 1, do: put, key: k1, target: leader, number: 3}
  - {at: 2200ms, client: 1, do: put, key: k1, target: leader, number: 4}
  - {at: 2300ms, client: 1, do: put, key: k1, target: leader, number: 5}
  - {at: 2400ms, client: 1, do: put, key: k1, target: leader, number: 6}
  - {at: 2500ms, client: 1, do: put, key: k1, target: leader, number: 7}
  - {at: 2600ms, client: 1, do: put, key: k1, target: leader, number: 8}
  - {at: 2700ms, client: 1, do: put, key: k1, target: leader, number: 9}
  - {at: 2800ms, client: 1, do: put, key: k1, target: leader, number: 10}
  - {at: 2900ms, client: 1, do: put, key: k1, target: leader, number: 11}
  - {at: 3000ms, client: 1, do: put, key: k1, target: leader, number: 12}
  - {at: 3100ms, client: 1, do: put, key: k1, target: leader, number: 13}
  - {at: 3200ms, client: 1, do: put, key: k1, target: leader, number: 14}
  - {at: 3300ms, client: 1, do: put, key: k1, target: leader, number: 15}
  - {at: 3400ms, client: 1, do: put, key: k1, target: leader, number: 16}
  - {at: 3500ms, client: 1, do: put, key: k1, target: leader, number: 17}
  - {at: 5025ms, client: 1, do: put, key: k1, node: 1, number: 18}
