# A stopping node loses power once its last log write is durable. The simulator must not perform
# that write again as one that the crash interrupts.
version: 1
seed: 10400014946
profile: standard
nodes: 5
safety: 5.099s
liveness: 30.7844s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  lease_reads: true
  avoid_slow_nodes: true
network:
  latency_min: 500us
  latency_max: 5ms
  reorder_max: 5ms
disk:
  sync_min: 100us
  sync_max: 10ms
clients:
  count: 2
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 3s
faults:
  - {at: 1.39s, for: 283ms, do: one-way, node: "1"}
  - {at: 3.6s, do: crash, node: "3"}
  - {at: 3.83s, for: 853ms, do: crash, node: "2"}
  - {at: 4.33s, for: 851ms, do: one-way, node: "1"}
  - {at: 5.068s, for: 36ms, do: crash-at, node: "2", op: persisted, nth: 2}
  - {at: 5.078s, do: stop, node: "2"}
operations:
  - {at: 590ms, client: 1, do: clear, key: k1, number: 1, keyed: true}
  - {at: 590ms, client: 1, do: again, number: 2}
  - {at: 690ms, client: 2, do: transfer, target: leader, number: 3}
  - {at: 700ms, client: 2, do: get, key: k1, number: 4}
  - {at: 1s, client: 1, do: delete, key: k1, number: 5}
  - {at: 1s, client: 1, do: delete, key: k1, number: 6}
  - {at: 1s, client: 1, do: compact, number: 7}
  - {at: 1.1s, client: 1, do: delete, key: k1, number: 8}
  - {at: 1.2s, client: 2, do: get, key: k1, number: 9}
  - {at: 1.34s, client: 1, do: compact, number: 10}
