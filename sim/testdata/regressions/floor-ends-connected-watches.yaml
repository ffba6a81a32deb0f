# With the bug floor-ends-connected-watches of sim/bugs (the store forgets changes below the floor that the hub has not read yet)
# this run fails the check "watch".
version: 1
seed: 41
profile: standard
nodes: 1
safety: 1.187s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  history_bytes: 2000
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
  sessions: true
  attempt: 2s
  deadline: 10s
  padding: 1000
  watchers: 3
faults: []
operations:
  - {at: 1s, client: 1, do: put, key: k1, number: 1}
  - {at: 1s, client: 1, do: put, key: k1, number: 2}
  - {at: 1s, client: 1, do: put, key: k1, number: 3, keyed: true}
