# A false alarm: the quorum needed a former leader, which received a snapshot in small chunks. Its
# uncommitted entries made it count as up to date.
version: 1
seed: 3
nodes: 3
safety: 30s
liveness: 300s
node: {tick: 100ms, election_ticks: 3, heartbeat_ticks: 1, request_ticks: 50, snapshot_entries: 5, tail_entries: 1, segment_bytes: 65536, knobs: {snapshot_chunk_bytes: 264}}
network: {latency_min: 10ms, latency_max: 20ms, ordered: true}
disk: {sync_min: 1ms, sync_max: 1ms}
clients: {count: 2, pipeline: 16, sessions: true, attempt: 400ms, deadline: 400ms, padding: 49152}
faults:
  - {at: 1s, for: 5s, do: isolate, node: leader}
  - {at: 6001ms, for: 22s, do: crash, node: "2"}
operations:
  - {at: 700ms, client: 1, do: put, key: k0, number: 99}
  - {at: 1010ms, client: 1, do: put, key: k0, number: 100}
  - {at: 1012ms, client: 1, do: put, key: k0, number: 101}
  - {at: 1014ms, client: 1, do: put, key: k0, number: 102}
  - {at: 1016ms, client: 1, do: put, key: k0, number: 103}
  - {at: 1018ms, client: 1, do: put, key: k0, number: 104}
  - {at: 1020ms, client: 1, do: put, key: k0, number: 105}
  - {at: 1022ms, client: 1, do: put, key: k0, number: 106}
  - {at: 1024ms, client: 1, do: put, key: k0, number: 107}
  - {at: 1026ms, client: 1, do: put, key: k0, number: 108}
  - {at: 1028ms, client: 1, do: put, key: k0, number: 109}
  - {at: 1030ms, client: 1, do: put, key: k0, number: 110}
  - {at: 1032ms, client: 1, do: put, key: k0, number: 111}
  - {at: 1034ms, client: 1, do: put, key: k0, number: 112}
  - {at: 1036ms, client: 1, do: put, key: k0, number: 113}
  - {at: 1038ms, client: 1, do: put, key: k0, number: 114}
  - {at: 1040ms, client: 1, do: put, key: k0, number: 115}
  - {at: 2500ms, client: 2, do: put, key: k0, number: 1}
  - {at: 2900ms, client: 2, do: put, key: k1, number: 2}
  - {at: 3300ms, client: 2, do: put, key: k2, number: 3}
  - {at: 3700ms, client: 2, do: put, key: k3, number: 4}
  - {at: 4100ms, client: 2, do: put, key: k4, number: 5}
  - {at: 4500ms, client: 2, do: put, key: k5, number: 6}
  - {at: 4900ms, client: 2, do: put, key: k6, number: 7}
