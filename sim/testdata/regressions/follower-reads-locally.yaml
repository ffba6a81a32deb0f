# With the bug follower-reads-locally of sim/bugs (a follower answers a linearizable read from what it knows to be committed)
# this run fails the check "promptness".
version: 1
seed: 1
profile: standard
nodes: 2
safety: 0s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 3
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
  sync_min: 100us
  sync_max: 2ms
clients:
  count: 1
  pipeline: 2
  sessions: false
  attempt: 2s
  deadline: 3s
faults: []
operations:
  - {at: 0s, client: 1, do: put, key: k1, number: 1}
  - {at: 234ms, client: 1, do: put, key: k1, number: 2}
  - {at: 238ms, client: 1, do: pages, node: 2, number: 3}
