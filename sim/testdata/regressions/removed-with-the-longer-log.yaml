# Of two voters the removed one got entries behind its own removal, and the other one lost them with its power: it never got the vote that it thought it needed.
version: 1
seed: 25
profile: standard
nodes: 2
safety: 4s
liveness: 30s
node: {tick: 100ms, election_ticks: 10, heartbeat_ticks: 1, request_ticks: 50, entry_commands: 1, snapshot_entries: 1000, tail_entries: 1000, segment_bytes: 65536}
network: {latency_min: 50us, latency_max: 1ms}
disk: {sync_min: 100us, sync_max: 20ms}
clients: {count: 4, pipeline: 4, sessions: false, attempt: 2s, deadline: 10s}
faults:
  - {at: 0s, for: 4s, do: cancel, ppm: 125000}
  - {at: 3s, when: applies-change, for: 1s, do: crash, node: leader}
operations:
  - {at: 3001ms, client: 1, do: put, key: k1, number: 1}
  - {at: 3003ms, client: 2, do: put, key: k1, number: 2}
  - {at: 3005ms, client: 3, do: put, key: k1, number: 3}
  - {at: 3007ms, client: 4, do: put, key: k1, number: 4}
  - {at: 3009ms, client: 1, do: put, key: k1, number: 5}
  - {at: 3011ms, client: 2, do: put, key: k1, number: 6}
  - {at: 3013ms, client: 3, do: put, key: k1, number: 7}
  - {at: 3015ms, client: 4, do: put, key: k1, number: 8}
  - {at: 3017ms, client: 1, do: put, key: k1, number: 9}
  - {at: 3019ms, client: 2, do: put, key: k1, number: 10}
  - {at: 3021ms, client: 3, do: put, key: k1, number: 11}
  - {at: 3023ms, client: 4, do: put, key: k1, number: 12}
  - {at: 3s, client: 1, do: remove, node: 2, number: 50}
