# A false alarm: a starved leader applied its last entries after its successor had committed them,
# and the check of leases did not count the time that they added.
version: 1
seed: 207014725
profile: etcd
nodes: 3
spares: 2
safety: 11s
liveness: 37.3751s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 100
  message_bytes: 300
  inflight: 2
  snapshot_entries: 5
  tail_entries: 1
  segment_bytes: 1024
  history_bytes: 500
  avoid_slow_nodes: true
  memory_bytes: 4000
  knobs:
    snapshot_chunk_bytes: 1710
    defrag_gain_bytes: 9
    entry_work: 1024
    step_events: 2
    turn_work: 3
    frame_bytes: 2
network:
  latency_min: 500us
  latency_max: 20ms
  loss_ppm: 20000
  ordered: true
disk:
  sync_min: 100us
  sync_max: 10ms
cost:
  key: 2us
  event: 100us
  kib: 20us
clients:
  count: 3
  pipeline: 2
  sessions: true
  attempt: 2s
  deadline: 3s
  padding: 8000
  watchers: 3
  holders: 1
  holder_failures: true
  ttl_keys: true
  controllers: 2
  etcd_watchers: 1
bulk:
  keys: 20
  value_bytes: 100
  large_every: 5
  rounds: 10
faults:
  - {at: 898.111ms, for: 5.000869s, do: crash-at, node: any, op: create, nth: 7}
  - {at: 2.021601s, for: 417.318ms, do: one-way, node: rising}
  - {at: 6.384626s, for: 1.110163s, do: starve, node: "3", ppm: 20000, period: 1s}
  - {at: 7.047519s, for: 5.376269s, do: starve, node: leader, ppm: 20000, period: 1s}
  - {at: 7.295725s, for: 620.452ms, do: disk-full, node: "3"}
operations:
  - {at: 182.075ms, client: 1, do: get-stale, key: k1, node: 4, number: 40}
  - {at: 182.904ms, client: 2, do: txn, key: k3, number: 58}
  - {at: 184.553ms, client: 2, do: list, key: k4, number: 69}
  - {at: 442.661ms, client: 2, do: delete, key: k4, number: 63}
  - {at: 444.807ms, client: 3, do: get-at, key: k2, node: 1, number: 50}
  - {at: 444.937ms, client: 1, do: list, key: k2, number: 25}
  - {at: 445.681ms, client: 3, do: list, key: k2, number: 21}
  - {at: 445.879ms, client: 3, do: clear, key: k4, number: 1}
