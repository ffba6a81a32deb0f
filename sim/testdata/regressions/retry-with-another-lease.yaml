# With the bug retry-with-another-lease of sim/bugs (a put that differs from an earlier one only in its lease is taken for a retry)
# this run fails the check "answer".
version: 1
seed: 20
profile: standard
nodes: 1
safety: 0s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 3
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
  sessions: true
  attempt: 2s
  deadline: 3s
  commands:
    conditions: true
    private_leases: true
    request_keys: true
faults: []
operations:
  - {at: 100ms, client: 1, do: command, number: 1, form: put, seed: 848075}
  - {at: 100ms, client: 1, do: command, number: 2, form: repeat}
