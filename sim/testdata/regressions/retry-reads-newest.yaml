# With the bug retry-reads-newest of sim/bugs (the response to a repeated transaction shows keys as they are now)
# this run fails the check "linearizability".
version: 1
seed: 15
profile: standard
nodes: 1
safety: 2.234s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
network:
  latency_min: 500us
  latency_max: 1ms
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 2
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 5s
  watchers: 1
faults: []
operations:
  - {at: 2.1s, client: 1, do: backup, node: 1, number: 1}
  - {at: 2.1s, client: 1, do: backup, node: 1, number: 2}
  - {at: 2.2s, client: 2, do: txn, key: k1, number: 3}
  - {at: 2.2s, client: 1, do: put, key: k1, number: 4}
