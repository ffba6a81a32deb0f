# Once showed: a check that a quorum takes writes did not allow for a follower that first gets what the last leader left, one entry at a time.
version: 1
seed: 53321196
profile: standard
nodes: 2
safety: 16.001s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 2
  request_ticks: 50
  entry_commands: 1
  message_bytes: 1
  inflight: 1
  snapshot_entries: 20
  tail_entries: 1000
  segment_bytes: 1024
  lease_reads: true
network:
  latency_min: 500us
  latency_max: 20ms
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 15
  pipeline: 4
  sessions: true
  attempt: 500ms
  deadline: 10s
faults:
  - {at: 0s, for: 16.001s, do: cancel, ppm: 125000}
  - {at: 8.7s, for: 843ms, do: one-way, node: "2"}
operations:
  - {at: 0s, client: 2, do: get, key: k1, target: deposed, number: 1}
  - {at: 0s, client: 12, do: get, key: k1, number: 2}
  - {at: 0s, client: 12, do: put, key: k1, number: 3}
  - {at: 0s, client: 1, do: delete, key: k1, target: leader, number: 4}
  - {at: 100ms, client: 6, do: delete, key: k1, target: leader, number: 5}
  - {at: 100ms, client: 12, do: get, key: k1, target: leader, number: 6}
  - {at: 131ms, client: 13, do: put, key: k1, number: 7}
  - {at: 170ms, client: 11, do: put, key: k1, number: 8}
  - {at: 200ms, client: 2, do: get, key: k1, number: 9}
  - {at: 200ms, client: 8, do: put, key: k1, number: 10}
  - {at: 200ms, client: 14, do: put, key: k1, target: leader, number: 11}
  - {at: 270ms, client: 15, do: delete, key: k1, number: 12}
  - {at: 377.935ms, client: 2, do: put, key: k1, target: leader, number: 13}
  - {at: 405ms, client: 14, do: get, key: k1, target: leader, number: 14}
  - {at: 470ms, client: 8, do: put, key: k1, target: leader, number: 15}
  - {at: 500ms, client: 8, do: put, key: k1, target: leader, number: 16}
  - {at: 500ms, client: 11, do: put, key: k1, target: leader, number: 17}
  - {at: 527ms, client: 5, do: put, key: k1, number: 18}
  - {at: 555ms, client: 5, do: get, key: k1, number: 19}
  - {at: 580ms, client: 15, do: put, key: k1, number: 20}
  - {at: 600ms, client: 11, do: get, key: k1, target: deposed, number: 21}
  - {at: 600ms, client: 2, do: get, key: k1, number: 22}
  - {at: 610ms, client: 14, do: get, key: k1, target: leader, number: 23}
  - {at: 700ms, client: 12, do: put, key: k1, target: leader, number: 24}
  - {at: 700ms, client: 15, do: put, key: k1, number: 25}
  - {at: 740ms, client: 13, do: get, key: k1, target: deposed, number: 26}
  - {at: 746ms, client: 13, do: get, key: k1, target: deposed, number: 27}
  - {at: 900ms, client: 3, do: get, key: k1, target: deposed, number: 28}
  - {at: 900ms, client: 4, do: get, key: k1, target: deposed, number: 29}
  - {at: 990ms, client: 14, do: get, key: k1, target: leader, number: 31}
  - {at: 990ms, client: 7, do: delete, key: k1, number: 32}
  - {at: 1s, client: 6, do: put, key: k1, target: leader, number: 33}
  - {at: 1s, client: 5, do: put, key: k1, number: 34}
  - {at: 1s, client: 1, do: delete, key: k1, number: 35}
  - {at: 1s, client: 2, do: put, key: k1, target: leader, number: 36}
  - {at: 1s, client: 1, do: put, key: k1, target: leader, number: 37}
  - {at: 1s, client: 14, do: put, key: k1, number: 38}
  - {at: 1s, client: 12, do: put, key: k1, target: leader, number: 39}
  - {at: 1s, client: 14, do: put, key: k1, target: leader, number: 40}
  - {at: 1s, client: 15, do: put, key: k1, target: leader, number: 41}
  - {at: 1.04s, client: 1, do: get, key: k1, target: leader, number: 42}
  - {at: 1.27s, client: 3, do: put, key: k1, target: leader, number: 43}
  - {at: 1.3s, client: 2, do: put, key: k1, target: leader, number: 44}
