# With the bug session-dead-after-refusals of sim/bugs (the store rejects all writes of a session once refused writes have left a large gap in its sequence numbers)
# this run fails the check "replay".
version: 1
seed: 611
profile: standard
nodes: 1
safety: 0s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  data_bytes: 500
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
network:
  latency_min: 1ms
  latency_max: 1ms
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 5s
  padding: 50
faults: []
operations:
  - {at: 0s, client: 1, do: put, key: k1, number: 1}
  - {at: 100ms, client: 1, do: put, key: k2, number: 2}
  - {at: 100ms, client: 1, do: put, key: k3, number: 3}
  - {at: 100ms, client: 1, do: put, key: k1, number: 4}
  - {at: 100ms, client: 1, do: put, key: k1, number: 5}
  - {at: 100ms, client: 1, do: put, key: k1, number: 6}
  - {at: 100ms, client: 1, do: put, key: k1, number: 7}
  - {at: 100ms, client: 1, do: put, key: k1, number: 8}
  - {at: 200ms, client: 1, do: put, key: k1, number: 9}
  - {at: 200ms, client: 1, do: put, key: k1, number: 10}
  - {at: 300ms, client: 1, do: put, key: k1, number: 11}
  - {at: 400ms, client: 1, do: put, key: k1, number: 12}
  - {at: 400ms, client: 1, do: put, key: k1, number: 13}
  - {at: 400ms, client: 1, do: put, key: k1, number: 14}
  - {at: 400ms, client: 1, do: put, key: k1, number: 15}
  - {at: 400ms, client: 1, do: put, key: k1, number: 16}
  - {at: 400ms, client: 1, do: put, key: k1, number: 17}
  - {at: 400ms, client: 1, do: put, key: k1, number: 18}
  - {at: 400ms, client: 1, do: put, key: k1, number: 19}
  - {at: 400ms, client: 1, do: put, key: k1, number: 20}
  - {at: 400ms, client: 1, do: put, key: k1, number: 21}
  - {at: 400ms, client: 1, do: put, key: k1, number: 22}
  - {at: 400ms, client: 1, do: put, key: k1, number: 23}
  - {at: 400ms, client: 1, do: put, key: k1, number: 24}
  - {at: 400ms, client: 1, do: put, key: k1, number: 25}
  - {at: 400ms, client: 1, do: put, key: k1, number: 26}
  - {at: 500ms, client: 1, do: put, key: k1, number: 27}
  - {at: 500ms, client: 1, do: put, key: k1, number: 28}
  - {at: 500ms, client: 1, do: put, key: k1, number: 29}
  - {at: 500ms, client: 1, do: put, key: k1, number: 30}
  - {at: 500ms, client: 1, do: put, key: k1, number: 31}
  - {at: 500ms, client: 1, do: put, key: k1, number: 32}
  - {at: 500ms, client: 1, do: put, key: k1, number: 33}
  - {at: 500ms, client: 1, do: put, key: k1, number: 34}
  - {at: 500ms, client: 1, do: put, key: k1, number: 35}
  - {at: 500ms, client: 1, do: put, key: k1, number: 36}
  - {at: 500ms, client: 1, do: put, key: k1, number: 37}
  - {at: 500ms, client: 1, do: put, key: k1, number: 38}
  - {at: 500ms, client: 1, do: put, key: k1, number: 39}
  - {at: 500ms, client: 1, do: put, key: k1, number: 40}
  - {at: 500ms, client: 1, do: put, key: k1, number: 41}
  - {at: 500ms, client: 1, do: put, key: k1, number: 42}
  - {at: 500ms, client: 1, do: put, key: k1, number: 43}
  - {at: 500ms, client: 1, do: put, key: k1, number: 44}
  - {at: 500ms, client: 1, do: put, key: k1, number: 45}
  - {at: 500ms, client: 1, do: put, key: k1, number: 46}
  - {at: 500ms, client: 1, do: put, key: k1, number: 47}
  - {at: 500ms, client: 1, do: put, key: k1, number: 48}
  - {at: 500ms, client: 1, do: put, key: k1, number: 49}
  - {at: 500ms, client: 1, do: put, key: k1, number: 50}
  - {at: 500ms, client: 1, do: put, key: k1, number: 51}
  - {at: 500ms, client: 1, do: put, key: k1, number: 52}
  - {at: 500ms, client: 1, do: put, key: k1, number: 53}
  - {at: 500ms, client: 1, do: put, key: k1, number: 54}
  - {at: 500ms, client: 1, do: put, key: k1, number: 55}
  - {at: 500ms, client: 1, do: put, key: k1, number: 56}
  - {at: 500ms, client: 1, do: put, key: k1, number: 57}
  - {at: 500ms, client: 1, do: put, key: k1, number: 58}
  - {at: 500ms, client: 1, do: put, key: k1, number: 59}
  - {at: 500ms, client: 1, do: put, key: k1, number: 60}
  - {at: 500ms, client: 1, do: put, key: k1, number: 61}
  - {at: 500ms, client: 1, do: put, key: k1, number: 62}
  - {at: 500ms, client: 1, do: put, key: k1, number: 63}
  - {at: 500ms, client: 1, do: put, key: k1, number: 64}
