# A snapshot of many small chunks crosses a network that reorders messages. The follower catches
# up in time only if the simulated chunks do not each wait for a late message.
version: 1
seed: 2
profile: standard
nodes: 3
safety: 0s
liveness: 30.9072s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 5
  tail_entries: 1000
  segment_bytes: 65536
  request_bytes: 9045
  knobs:
    snapshot_chunk_bytes: 256
    tail_bytes: 7179
network:
  latency_min: 500us
  latency_max: 5ms
  reorder_ppm: 200000
  reorder_max: 500ms
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 3
  pipeline: 8
  sessions: true
  attempt: 500ms
  deadline: 3s
  padding: 8000
faults: []
operations:
  - {at: 150ms, client: 1, do: put, key: k1, number: 1}
  - {at: 150ms, client: 1, do: get, key: k1, number: 2}
  - {at: 200ms, client: 1, do: put, key: k1, number: 3}
  - {at: 300ms, client: 1, do: put, key: k1, number: 4}
  - {at: 300ms, client: 1, do: txn, key: k1, number: 5}
  - {at: 300ms, client: 1, do: put, key: k1, number: 6}
  - {at: 350ms, client: 3, do: put, key: k1, number: 7}
  - {at: 350ms, client: 1, do: get, key: k1, number: 8}
  - {at: 500ms, client: 1, do: put, key: k1, number: 9}
  - {at: 500ms, client: 1, do: txn, key: k1, number: 10}
  - {at: 500ms, client: 1, do: put, key: k1, number: 11}
  - {at: 500ms, client: 1, do: put, key: k1, number: 12}
  - {at: 550ms, client: 2, do: txn, key: k1, number: 13}
  - {at: 550ms, client: 2, do: put, key: k1, number: 14}
  - {at: 550ms, client: 2, do: put, key: k1, number: 15}
  - {at: 550ms, client: 2, do: clear, key: k1, number: 16}
  - {at: 550ms, client: 2, do: put, key: k1, number: 17}
