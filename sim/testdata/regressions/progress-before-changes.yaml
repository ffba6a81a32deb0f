# With the bug progress-before-changes of sim/bugs (a batch of a watcher that is behind says how far the others are)
# this run fails the check "watch".
version: 1
seed: 8
profile: standard
nodes: 1
safety: 2.497s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  watch_batch_bytes: 300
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
  watchers: 3
faults: []
operations:
  - {at: 0s, client: 1, do: get, key: k1, number: 1}
  - {at: 0s, client: 1, do: put, key: k1, number: 2}
  - {at: 0s, client: 1, do: put, key: k1, number: 3}
  - {at: 0s, client: 1, do: put, key: k1, number: 4}
  - {at: 0s, client: 1, do: delete, key: k1, number: 5}
