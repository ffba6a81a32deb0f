# The rejections of one burst of appends arrive out of order. They are no steps of a probe.
version: 1
seed: 12975
profile: etcd
nodes: 3
safety: 7.812813s
liveness: 30s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 20
  entry_commands: 3
  snapshot_entries: 5
  tail_entries: 4
  segment_bytes: 1024
  lease_reads: true
  history_bytes: 2000
  avoid_slow_nodes: true
  request_keys: 3
  founding_version: 4
  history_spare_bytes: 1073741824
  memory_bytes: 1073741824
  knobs:
    lease_end_keys: 1
    snapshot_chunk_bytes: 376
    step_events: 2
    forward_bytes: 216
    hub_step_changes: 1
    etcd_stream_bytes: 34
    frame_bytes: 4
network:
  latency_min: 500us
  latency_max: 1ms
  duplicate_ppm: 20000
  reorder_ppm: 100000
  reorder_max: 50ms
disk:
  sync_min: 100us
  sync_max: 2ms
clients:
  count: 3
  pipeline: 4
  sessions: true
  attempt: 2s
  deadline: 2s
  controllers: 4
  etcd_watchers: 2
  etcd_sessions: 3
etcd:
  reads: true
  txns: true
  leases: true
  locks: true
  pause: 1s
  refusal_ppm: 75000
faults:
  - {at: 0s, for: 6.187s, do: cancel, ppm: 125000}
  - {at: 2.1s, for: 2.972567s, do: disk-slow, node: "3", latency: 2.8864s}
  - {at: 5.6s, for: 1.951968s, do: deaf, node: "2"}
operations:
  - {at: 400ms, client: 1, do: backup, node: 2, number: 1}
  - {at: 400ms, client: 1, do: backup, node: 2, number: 2}
  - {at: 400ms, client: 1, do: backup, node: 2, number: 3}
  - {at: 400ms, client: 1, do: backup, node: 2, number: 4}
  - {at: 2s, client: 3, do: put, key: k1, number: 5}
  - {at: 2.197s, client: 1, do: put, key: k1, number: 6}
  - {at: 2.24s, client: 2, do: put, key: k1, number: 7}
  - {at: 2.258s, client: 1, do: put, key: k1, number: 8}
  - {at: 2.28s, client: 1, do: put, key: k1, number: 9}
  - {at: 2.29s, client: 3, do: put, key: k1, number: 10}
  - {at: 2.3s, client: 2, do: put, key: k1, number: 11}
  - {at: 2.3s, client: 3, do: put, key: k1, number: 12}
  - {at: 2.3s, client: 1, do: put, key: k3, number: 13}
  - {at: 2.32s, client: 2, do: put, key: k1, number: 14}
  - {at: 2.4s, client: 3, do: put, key: k1, number: 15}
  - {at: 2.48s, client: 2, do: put-if-absent, key: k1, number: 16}
  - {at: 2.5s, client: 2, do: put, key: k1, number: 17}
  - {at: 2.5s, client: 3, do: get, key: k1, number: 18}
  - {at: 2.57s, client: 2, do: put, key: k1, number: 19}
  - {at: 2.58s, client: 2, do: put, key: k1, number: 20}
  - {at: 2.6s, client: 2, do: put, key: k1, number: 21}
  - {at: 2.6s, client: 2, do: put, key: k1, number: 22}
  - {at: 2.7s, client: 3, do: get, key: k1, number: 23}
  - {at: 2.7s, client: 3, do: put, key: k1, number: 24}
  - {at: 2.74s, client: 1, do: put, key: k1, number: 25}
  - {at: 2.849s, client: 2, do: put, key: k1, number: 26}
  - {at: 2.84933s, client: 3, do: put, key: k4, number: 27}
  - {at: 2.85s, client: 1, do: put, key: k1, number: 28}
  - {at: 2.92s, client: 1, do: put, key: k1, number: 29}
  - {at: 2.921s, client: 3, do: put, key: k1, number: 30}
  - {at: 2.963s, client: 2, do: put, key: k1, number: 31}
  - {at: 2.963s, client: 3, do: put, key: k1, number: 32}
  - {at: 3s, client: 1, do: put, key: k1, number: 33}
  - {at: 3.3s, client: 1, do: put, key: k1, number: 34}
  - {at: 3.313s, client: 1, do: put, key: k1, number: 35}
  - {at: 3.32s, client: 2, do: put, key: k1, number: 36}
  - {at: 3.36s, client: 2, do: put, key: k1, number: 37}
  - {at: 3.46s, client: 3, do: put, key: k1, number: 38}
  - {at: 3.586s, client: 2, do: put, key: k1, number: 39}
  - {at: 3.618s, client: 1, do: put, key: k1, number: 40}
