# With the bug txn-leaves-lease-private of sim/bugs (a private lease stays private when a transaction attaches a key to it)
# this run fails the check "replay".
version: 1
seed: 28
profile: standard
nodes: 1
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
  latency_min: 500us
  latency_max: 20ms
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
    ranges: true
    private_leases: true
faults: []
operations:
  - {at: 700ms, client: 1, do: command, number: 1, form: repeat}
  - {at: 700ms, client: 1, do: command, number: 2, form: put, seed: 197276}
  - {at: 800ms, client: 1, do: command, number: 3, form: repeat}
  - {at: 800ms, client: 1, do: command, number: 4, form: txn, seed: 15632}
