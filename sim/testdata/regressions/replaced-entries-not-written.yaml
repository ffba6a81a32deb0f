# With the bug replaced-entries-not-written of sim/bugs (entries that replace others which are being written are not written)
# this run fails the check "committed".
version: 1
seed: 55
profile: standard
nodes: 5
spares: 1
safety: 8.772s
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
  latency_min: 500us
  latency_max: 20ms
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
  - {at: 870ms, do: crash, node: "1"}
  - {at: 7.9s, for: 1.01s, do: disk-slow, node: "4", latency: 896ms}
  - {at: 8.06s, for: 480ms, do: partition, groups: [[1, 4], [2, 3, 5, 6]]}
operations:
  - {at: 7s, client: 1, do: get, key: k1, number: 2}
  - {at: 7.52s, client: 1, do: transfer, node: 1, number: 1}
  - {at: 7.9s, client: 1, do: put, key: k1, target: leader, number: 3}
  - {at: 8s, client: 1, do: put, key: k1, number: 4}
  - {at: 8.05s, client: 1, do: put, key: k1, target: leader, number: 5}
