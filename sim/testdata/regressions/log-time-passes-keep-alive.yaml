# With the bug log-time-passes-keep-alive of sim/bugs (an entry advances log time beyond the arrival of a queued keep-alive, whose lease may expire meanwhile)
# this run fails the check "lease".
version: 1
seed: 17
profile: standard
nodes: 2
safety: 3.753s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  entry_commands: 3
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
peers:
  found: true
clients:
  count: 1
  pipeline: 8
  sessions: true
  attempt: 2s
  deadline: 3s
  holders: 1
faults:
  - {at: 16ms, for: 1ms, do: crash-at, node: "2", op: syncdir, nth: 1}
  - {at: 3.507377s, for: 750us, do: disk-slow, node: "2", latency: 89ms}
operations:
  - {at: 2s, client: 1, do: put, key: k1, number: 1}
  - {at: 3.506s, client: 1, do: delete, key: k1, number: 2}
  - {at: 3.51s, client: 1, do: delete, key: k1, number: 3}
  - {at: 3.53s, client: 1, do: put, key: k1, number: 4}
  - {at: 3.55s, client: 1, do: txn, key: k1, number: 5}
  - {at: 3.55s, client: 1, do: put, key: k1, number: 6}
