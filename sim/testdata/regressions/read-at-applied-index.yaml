# With the bug read-at-applied-index of sim/bugs (a leader answers a read with what it has applied, not with what is committed)
# this run fails the check "read".
version: 1
seed: 147
profile: standard
nodes: 5
safety: 0s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 2
  request_ticks: 50
  inflight: 1
  appends_inflight: 1
  data_bytes: 500
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
network:
  latency_min: 50us
  latency_max: 5ms
  reorder_ppm: 200000
  reorder_max: 50ms
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 3
  pipeline: 1
  sessions: false
  attempt: 500ms
  deadline: 2s
  padding: 1000
  padding_every: 2
faults: []
operations:
  - {at: 9.995s, client: 2, do: get, key: k1, target: leader, number: 189}
  - {at: 9.997s, client: 1, do: put, key: k1, target: leader, number: 351}
  - {at: 10s, client: 3, do: txn, key: k1, number: 227}
  - {at: 10s, client: 3, do: get, key: k1, target: deposed, number: 20}
  - {at: 10s, client: 3, do: put, key: k1, number: 315}
  - {at: 10.09s, client: 1, do: put, key: k1, target: leader, number: 310}
  - {at: 10.12s, client: 2, do: list, key: k1, number: 334}
