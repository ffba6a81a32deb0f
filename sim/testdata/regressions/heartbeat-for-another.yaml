# With the bug heartbeat-for-another of sim/bugs (a node that lost its directory believes a heartbeat that was meant for what it had been)
# this run fails the check "panic".
version: 1
seed: 1
profile: standard
nodes: 3
spares: 1
safety: 7s
liveness: 30s
node: {tick: 100ms, election_ticks: 10, heartbeat_ticks: 1, request_ticks: 50, snapshot_entries: 1000, tail_entries: 1000, segment_bytes: 65536}
network: {latency_min: 1ms, latency_max: 1ms}
disk: {sync_min: 1ms, sync_max: 1ms}
clients: {count: 1, pipeline: 1, sessions: false, attempt: 2s, deadline: 5s}
faults:
  - {at: 5s, when: commits-change, for: 10ms, do: wipe, node: "4"}
  - {at: 5s, when: commits-change, for: 200ms, do: busy, node: itself}
operations:
  - {at: 3s, client: 1, do: add, node: 4, number: 1}
  - {at: 5s, client: 1, do: remove, node: 4, number: 2}
