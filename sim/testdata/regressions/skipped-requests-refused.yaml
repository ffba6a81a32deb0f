# With the bug skipped-requests-refused of sim/bugs (requests among the entries that a snapshot skips are told as refused)
# this life fails the check "answer".
version: 1
seed: 95
profile: standard
nodes: 4
safety: 8.770902s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  appends_inflight: 1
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
  pipeline: 8
  sessions: false
  attempt: 2s
  deadline: 10s
faults:
  - {at: 6.24s, do: swap-disks, node: "2"}
  - {at: 7.7s, for: 1.22s, do: deaf, node: "1"}
operations:
  - {at: 7.8s, client: 1, do: put, key: k1, number: 1}
  - {at: 7.9s, client: 1, do: put, key: k1, number: 2}
