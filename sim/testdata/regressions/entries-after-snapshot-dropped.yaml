# With the bug entries-after-snapshot-dropped of sim/bugs (a leader drops the entries that follow a snapshot in transit)
# this run fails the check "panic".
version: 1
seed: 9
profile: standard
nodes: 3
safety: 13s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1
  segment_bytes: 65536
  founding_version: 3
network:
  latency_min: 1ms
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 2
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 6s
faults:
  - {at: 11.994679s, for: 22ms, do: stop, node: "3"}
operations:
  - {at: 11.981344s, client: 1, do: put, key: k1, number: 190}
  - {at: 12.240298s, client: 2, do: put, key: k1, number: 196}
