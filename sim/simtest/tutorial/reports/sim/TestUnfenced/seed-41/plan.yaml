# A simulated run of a Go test's clients. Replay: cd /tmp/wt/user/sim/simtest/tutorial && SIMTEST_PLAN=reports/sim/TestUnfenced/seed-41/plan.yaml go test -run '^TestUnfenced$'
version: 1
seed: 41
profile: user
nodes: 5
safety: 6.351s
liveness: 86400s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  founding_version: 4
network:
  latency_min: 200us
  latency_max: 20ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 2ms
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 10s
  forward: true
user:
  test: TestUnfenced
  clients: [alice, bob, carol]
faults:
  - {at: 0s, for: 1.367s, do: suspend, node: rising}
  - {at: 4.022841s, for: 250us, do: crash, node: "2"}
  - {at: 4.1s, for: 2.108s, do: user-pause, client: 2}
operations: []
