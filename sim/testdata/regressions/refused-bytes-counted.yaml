# With the bug refused-bytes-counted of sim/bugs (a proposal that is refused for its size still counts)
# this run fails the check "liveness".
version: 1
seed: 22
profile: standard
nodes: 4
safety: 10s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 3
  request_ticks: 100
  uncommitted_bytes: 500
  maintain_steps: 4
  snapshot_entries: 5
  tail_entries: 1
  segment_bytes: 1024
  sessions_max: 8
  request_keys: 3
  founding_version: 4
  history_spare_bytes: 1073741824
  memory_bytes: 1073741824
  rebuild_deletes: 1
network:
  latency_min: 50us
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 3
  pipeline: 8
  sessions: false
  attempt: 2s
  deadline: 6s
  padding: 50
  doubling: true
faults: []
operations:
  - {at: 6.083095s, client: 2, do: swap, key: k1, number: 7, keyed: true}
  - {at: 6.181705s, client: 3, do: put, key: k1, number: 33, keyed: true}
  - {at: 6.304043s, client: 1, do: txn, key: k1, number: 63, keyed: true}
  - {at: 6.921942s, client: 2, do: txn, key: k1, number: 35, keyed: true}
  - {at: 7.491549s, client: 1, do: txn, key: k1, number: 73, keyed: true}
  - {at: 7.492424s, client: 1, do: again, number: 123}
  - {at: 7.510549s, client: 1, do: txn, key: k1, number: 18, keyed: true}
