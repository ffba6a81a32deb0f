# Once showed: a client stayed for good with a removed node, which let the time of each request pass and said so.
version: 1
seed: 3750153641
profile: standard
nodes: 2
spares: 2
safety: 1.872s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 20
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
network:
  latency_min: 50us
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 2
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 5s
  watchers: 3
faults:
  - {at: 0s, for: 1.872s, do: cancel, ppm: 125000}
operations:
  - {at: 1s, client: 1, do: remove, node: 2, number: 1}
  - {at: 1s, client: 1, do: add, node: 3, number: 2}
  - {at: 6s, client: 1, do: get, key: k1, target: leader, number: 3}
  - {at: 6s, client: 1, do: add, node: 4, number: 4}
  - {at: 6s, client: 1, do: put, key: k1, target: leader, number: 5}
  - {at: 6s, client: 2, do: get, key: k1, target: leader, number: 6}
  - {at: 6s, client: 1, do: put, key: k1, number: 7}
  - {at: 6s, client: 1, do: put, key: k1, number: 8}
  - {at: 6s, client: 1, do: remove, node: 4, number: 9}
  - {at: 6s, client: 1, do: delete, key: k1, target: leader, number: 10}
  - {at: 8s, client: 2, do: get, key: k1, target: deposed, number: 11}
  - {at: 8s, client: 1, do: delete, key: k1, number: 12}
  - {at: 8s, client: 1, do: get, key: k1, target: deposed, number: 13}
  - {at: 8s, client: 2, do: put, key: k1, target: leader, number: 14}
  - {at: 8s, client: 1, do: delete, key: k1, target: leader, number: 15}
  - {at: 8s, client: 1, do: put, key: k1, number: 16}
  - {at: 8s, client: 1, do: remove, node: 1, number: 17}
  - {at: 8s, client: 1, do: delete, key: k1, number: 18}
  - {at: 8s, client: 1, do: put, key: k1, target: leader, number: 19}
  - {at: 8s, client: 1, do: get, key: k1, number: 20}
  - {at: 8s, client: 1, do: put, key: k1, target: leader, number: 21}
  - {at: 8s, client: 2, do: put, key: k1, number: 22}
  - {at: 8s, client: 1, do: get, key: k1, target: leader, number: 23}
  - {at: 8s, client: 1, do: put, key: k1, number: 24}
  - {at: 8s, client: 2, do: put, key: k1, number: 25}
  - {at: 8s, client: 1, do: get, key: k1, number: 26}
  - {at: 8s, client: 1, do: put, key: k1, target: leader, number: 27}
  - {at: 8s, client: 1, do: put, key: k1, target: leader, number: 28}
  - {at: 8s, client: 1, do: delete, key: k1, number: 29}
  - {at: 8s, client: 1, do: put, key: k1, target: leader, number: 30}
  - {at: 8s, client: 1, do: put, key: k1, number: 31}
  - {at: 8s, client: 1, do: put, key: k1, number: 32}
  - {at: 8s, client: 2, do: delete, key: k1, target: leader, number: 33}
  - {at: 8s, client: 2, do: put, key: k1, target: leader, number: 34}
  - {at: 8s, client: 1, do: clear, key: k1, target: leader, number: 35}
  - {at: 8s, client: 2, do: put, key: k1, number: 36}
  - {at: 8s, client: 1, do: put, key: k1, target: leader, number: 37}
  - {at: 8s, client: 1, do: put, key: k1, number: 38}
  - {at: 8s, client: 2, do: get, key: k1, target: deposed, number: 39}
  - {at: 8s, client: 1, do: get, key: k1, target: deposed, number: 40}
  - {at: 8s, client: 2, do: put, key: k1, target: leader, number: 41}
  - {at: 8s, client: 1, do: put, key: k1, number: 42}
