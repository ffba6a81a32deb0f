# With the bug value-across-chunks of sim/bugs (a restore keeps the start of a value in its chunk, whose buffer is reused for the rest)
# this run fails the check "restore, under seed 54".
version: 1
seed: 54
profile: standard
nodes: 3
safety: 5.452854s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  snapshot_bytes: 5000
  tail_entries: 1000
  segment_bytes: 65536
  knobs:
    snapshot_chunk_bytes: 1062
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
  attempt: 500ms
  deadline: 6s
  padding: 1000
  watchers: 1
faults:
  - {at: 5.452s, do: rot, node: "3", part: end}
operations:
  - {at: 1s, client: 1, do: put, key: k1, number: 1}
  - {at: 1s, client: 1, do: put, key: k1, number: 2}
  - {at: 4s, client: 1, do: put, key: k1, number: 3}
  - {at: 4s, client: 1, do: put, key: k1, number: 4}
  - {at: 4s, client: 1, do: put, key: k1, number: 5}
