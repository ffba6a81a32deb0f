# Leadership moves to a node with an older release. A follower that has not yet applied an entry of
# the new term knows that leader, so it must refuse a newer command as "members behind".
version: 1
seed: 9900010433
profile: standard
nodes: 3
safety: 4.066s
liveness: 33.3187s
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
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 40ms
releases:
  older: 2
  nodes: [1, 2]
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 3s
  forward: true
  holders: 1
faults: []
operations:
  - {at: 3s, client: 1, do: command, number: 1, form: set-limits}
  - {at: 3s, client: 1, do: get, key: k1, number: 2}
  - {at: 4s, client: 1, do: past, number: 3}
  - {at: 4s, client: 1, do: transfer, number: 4}
