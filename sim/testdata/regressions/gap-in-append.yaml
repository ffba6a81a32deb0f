# With the bug gap-in-append of sim/bugs (an append leaves out what did not fit of the durable entries)
# this run fails the check "log".
version: 1
seed: 13
profile: standard
nodes: 4
safety: 1.744s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 2
  request_ticks: 50
  message_bytes: 300
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 1024
network:
  latency_min: 1ms
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 4
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 2s
  padding: 50
  padding_every: 2
faults:
  - {at: 1s, for: 630ms, do: crash-at, node: "2", op: syncdir, nth: 1}
operations:
  - {at: 0s, client: 2, do: delete, key: k1, number: 272}
  - {at: 0s, client: 2, do: delete, key: k1, number: 398}
  - {at: 80ms, client: 1, do: get, key: k1, number: 69}
  - {at: 100ms, client: 3, do: put, key: k1, number: 138}
  - {at: 200ms, client: 3, do: put, key: k1, number: 282}
  - {at: 300ms, client: 1, do: put, key: k1, number: 269}
  - {at: 0s, client: 3, do: put, key: k1, number: 73}
  - {at: 500ms, client: 1, do: delete, key: k1, number: 227}
  - {at: 0s, client: 3, do: get, key: k1, number: 203}
  - {at: 0s, client: 2, do: put, key: k1, number: 331}
  - {at: 600ms, client: 1, do: put, key: k1, number: 164}
  - {at: 700ms, client: 1, do: get, key: k1, number: 160}
  - {at: 0s, client: 4, do: put, key: k1, number: 394}
  - {at: 0s, client: 4, do: put, key: k1, number: 99}
  - {at: 840ms, client: 2, do: put, key: k1, number: 218}
  - {at: 840ms, client: 4, do: get, key: k1, number: 190}
  - {at: 840ms, client: 2, do: delete, key: k1, number: 9}
  - {at: 840ms, client: 4, do: put, key: k1, number: 285}
  - {at: 940ms, client: 3, do: put, key: k1, number: 16}
  - {at: 1.04s, client: 2, do: delete, key: k1, number: 240}
  - {at: 1.14s, client: 2, do: put, key: k1, number: 294}
  - {at: 1.34s, client: 3, do: put, key: k1, number: 360}
  - {at: 1.44s, client: 4, do: delete, key: k1, number: 395}
  - {at: 1.54s, client: 1, do: put, key: k1, number: 46}
  - {at: 1.64s, client: 1, do: put, key: k1, number: 252}
  - {at: 1.74s, client: 3, do: put, key: k1, number: 278}
