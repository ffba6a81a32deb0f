# Once showed: a check took it for a fault that a new leader sends an entry of the term before with the first one of its own, after both had waited for its disk.
version: 1
seed: 7281
profile: standard
nodes: 5
spares: 1
safety: 21.718s
liveness: 30s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  appends_inflight: 1
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
network:
  latency_min: 50us
  latency_max: 5ms
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 1
  pipeline: 8
  sessions: true
  attempt: 2s
  deadline: 5s
faults:
  - {at: 0s, for: 21.718s, do: cancel, ppm: 125000}
  - {at: 4s, for: 33ms, do: one-way, node: "2"}
  - {at: 4.1s, for: 268ms, do: pause, node: "4"}
  - {at: 8.88s, for: 36ms, do: stop, node: "2"}
  - {at: 11s, do: wipe, node: "3"}
  - {at: 11s, for: 1.261s, do: pause, node: rising}
  - {at: 12s, for: 3.618s, do: suspend, node: "4"}
  - {at: 18s, for: 3.754s, do: disk-slow, node: "5", latency: 980.272ms}
  - {at: 18.8s, for: 2.757s, do: suspend, node: "4"}
  - {at: 18.8s, do: crash-at, node: "4", op: recovery, nth: 1}
  - {at: 19.2s, for: 972ms, do: one-way, node: "2"}
operations:
  - {at: 0s, client: 1, do: get, key: k1, number: 1}
  - {at: 657ms, client: 1, do: put, key: k1, number: 2}
  - {at: 5s, client: 1, do: get, key: k1, number: 3}
  - {at: 5s, client: 1, do: put, key: k1, number: 4}
  - {at: 5s, client: 1, do: txn, key: k1, number: 5}
  - {at: 5s, client: 1, do: get, key: k1, number: 6}
  - {at: 5s, client: 1, do: delete, key: k1, number: 7}
  - {at: 5s, client: 1, do: list, key: k1, number: 8}
  - {at: 5s, client: 1, do: get, key: k1, number: 9}
  - {at: 5.6s, client: 1, do: txn, key: k1, number: 10}
  - {at: 5.633s, client: 1, do: list, key: k1, number: 11}
  - {at: 5.637s, client: 1, do: get, key: k1, number: 12}
  - {at: 5.637s, client: 1, do: get, key: k1, number: 13}
  - {at: 5.638s, client: 1, do: put, key: k1, number: 14}
  - {at: 5.638s, client: 1, do: delete, key: k1, number: 15}
  - {at: 5.638s, client: 1, do: delete, key: k1, number: 16}
  - {at: 5.639s, client: 1, do: put, key: k1, number: 17}
  - {at: 5.64s, client: 1, do: get, key: k1, number: 18}
  - {at: 5.64s, client: 1, do: list, key: k1, number: 19}
  - {at: 5.64s, client: 1, do: list, key: k1, number: 20}
  - {at: 10.297s, client: 1, do: get, key: k1, number: 21}
  - {at: 10.297s, client: 1, do: get, key: k1, number: 22}
  - {at: 10.299s, client: 1, do: get, key: k1, number: 23}
  - {at: 10.3s, client: 1, do: delete, key: k1, number: 24}
  - {at: 13s, client: 1, do: remove, node: 3, number: 25}
  - {at: 15s, client: 1, do: list, key: k1, number: 26}
  - {at: 15s, client: 1, do: get, key: k1, number: 27}
  - {at: 15s, client: 1, do: get-at, key: k1, node: 1, number: 28}
  - {at: 18s, client: 1, do: delete, key: k1, number: 29}
  - {at: 18.73s, client: 1, do: add, node: 6, number: 30}
  - {at: 19.1s, client: 1, do: txn, key: k1, target: leader, number: 31}
