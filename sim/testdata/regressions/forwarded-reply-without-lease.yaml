# With the bug forwarded-reply-without-lease of sim/bugs (the reply to a forwarded request lacks the lease and its time to live)
# this run fails the check "forward".
version: 1
seed: 8
profile: standard
nodes: 2
safety: 0s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
network:
  latency_min: 1ms
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 1
  sessions: false
  attempt: 2s
  deadline: 3s
  forward: true
faults: []
operations:
  - {at: 100ms, client: 1, do: command, number: 1, form: grant}
