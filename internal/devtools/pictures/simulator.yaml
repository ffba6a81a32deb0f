# The simulated run in simulator.png. It is a written plan, because the plan that a seed draws
# changes with the simulator. The program appends the clients' operations. If an election does
# not finish within the picture, try another seed.
version: 1
seed: 29
profile: production
nodes: 3
safety: 6s
liveness: 30s
node: {tick: 50ms, election_ticks: 5, heartbeat_ticks: 2, snapshot_entries: 10000, tail_entries: 1000, segment_bytes: 1048576}
network: {latency_min: 15ms, latency_max: 25ms, ordered: true}
disk: {sync_min: 2ms, sync_max: 10ms}
clients: {count: 3, pipeline: 1, sessions: true, attempt: 250ms, deadline: 6s}
faults:
  - {at: 820ms, for: 420ms, do: crash, node: leader}
  - {at: 1.4s, for: 650ms, do: isolate, node: leader}
operations:
