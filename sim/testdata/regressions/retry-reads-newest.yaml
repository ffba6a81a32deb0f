# With the bug retry-reads-newest of sim/bugs (the response to a repeated transaction shows keys as they are now)
# this run fails the check "answer".
version: 1
seed: 4
profile: standard
nodes: 1
safety: 0s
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
  latency_min: 1ms
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 6s
faults: []
operations:
  - {at: 100ms, client: 1, do: clear, key: k1, number: 1, keyed: true}
  - {at: 700ms, client: 1, do: put, key: k1, number: 2}
  - {at: 700ms, client: 1, do: again, number: 3}
