# A false alarm: the leader's snapshot was corrupted four times, and the pauses between its
# replacements added up to more than a follower gets to catch up.
version: 1
seed: 1
nodes: 3
safety: 30s
liveness: 300s
node: {tick: 100ms, election_ticks: 3, heartbeat_ticks: 1, request_ticks: 50, snapshot_entries: 5, tail_entries: 1, segment_bytes: 65536}
network: {latency_min: 10ms, latency_max: 20ms, ordered: true}
disk: {sync_min: 1ms, sync_max: 1ms}
clients: {count: 1, pipeline: 8, sessions: true, attempt: 2s, deadline: 6s, padding: 49152}
faults:
  - {at: 50ms, for: 5s, do: crash, node: "3"}
  - {at: 4900ms, when: sends-snapshot, do: snapshot-rots, node: itself}
  - {at: 5300ms, when: sends-snapshot, do: snapshot-rots, node: itself}
  - {at: 5900ms, when: sends-snapshot, do: snapshot-rots, node: itself}
  - {at: 7000ms, when: sends-snapshot, do: snapshot-rots, node: itself}
operations:
  - {at: 1500ms, client: 1, do: put, key: k0, number: 1}
  - {at: 1700ms, client: 1, do: put, key: k1, number: 2}
  - {at: 1900ms, client: 1, do: put, key: k2, number: 3}
  - {at: 2100ms, client: 1, do: put, key: k3, number: 4}
  - {at: 2300ms, client: 1, do: put, key: k0, number: 5}
  - {at: 2500ms, client: 1, do: put, key: k1, number: 6}
  - {at: 2700ms, client: 1, do: put, key: k2, number: 7}
  - {at: 2900ms, client: 1, do: put, key: k3, number: 8}
  - {at: 3100ms, client: 1, do: put, key: k0, number: 9}
  - {at: 3300ms, client: 1, do: put, key: k1, number: 10}
  - {at: 3500ms, client: 1, do: put, key: k2, number: 11}
  - {at: 3700ms, client: 1, do: put, key: k3, number: 12}
