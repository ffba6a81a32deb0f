# Once showed: the check of durability missed the founding index, for which no entry is stored.
version: 1
seed: 8300019778
profile: standard
nodes: 5
spares: 2
safety: 5.062531s
liveness: 31.668s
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
  latency_max: 20ms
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
  padding: 8000
  controllers: 1
faults:
  - {at: 851ms, do: crash, node: "3"}
  - {at: 851ms, do: disk-error, node: "3", op: read, nth: 1}
  - {at: 2.711s, for: 1ms, do: disk-error, node: "3", op: read, nth: 1}
  - {at: 4.4s, for: 174ms, do: disk-fluctuates, node: "3", period: 1.869459s}
operations:
  - {at: 100ms, client: 1, do: put, key: k1, number: 1}
  - {at: 1s, client: 1, do: put, key: k1, number: 2}
  - {at: 1s, client: 1, do: put, key: k1, number: 3}
  - {at: 1s, client: 1, do: put, key: k1, number: 4}
  - {at: 1s, client: 1, do: put, key: k1, number: 5}
  - {at: 1s, client: 1, do: txn, key: k1, number: 6}
  - {at: 1s, client: 1, do: txn, key: k1, number: 7}
  - {at: 1s, client: 1, do: put, key: k1, number: 8}
  - {at: 1s, client: 1, do: put, key: k1, number: 9}
