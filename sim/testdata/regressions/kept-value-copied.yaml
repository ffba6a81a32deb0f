# With the bug kept-value-copied of sim/bugs (a put that keeps the value copies it, so that small requests make a node run out of memory)
# this run fails the check "memory".
version: 1
seed: 51
profile: standard
nodes: 1
safety: 2.004s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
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
cost:
  memory_bytes: 2097152
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 3s
  commands:
    operations: 12
bulk:
  keys: 12
  value_bytes: 8192
faults: []
operations:
  - {at: 2.1s, client: 1, do: command, number: 1, form: keep-values}
  - {at: 2.1s, client: 1, do: command, number: 2, form: keep-values}
  - {at: 2.1s, client: 1, do: command, number: 3, form: keep-values}
  - {at: 2.1s, client: 1, do: command, number: 4, form: keep-values}
  - {at: 2.1s, client: 1, do: command, number: 5, form: keep-values}
  - {at: 2.1s, client: 1, do: command, number: 6, form: keep-values}
  - {at: 2.1s, client: 1, do: command, number: 7, form: keep-values}
  - {at: 2.1s, client: 1, do: command, number: 8, form: keep-values}
  - {at: 2.1s, client: 1, do: command, number: 9, form: keep-values}
  - {at: 2.1s, client: 1, do: command, number: 10, form: keep-values}
  - {at: 2.1s, client: 1, do: command, number: 11, form: keep-values}
  - {at: 2.1s, client: 1, do: command, number: 12, form: keep-values}
  - {at: 2.1s, client: 1, do: command, number: 13, form: keep-values}
  - {at: 2.1s, client: 1, do: command, number: 14, form: keep-values}
  - {at: 2.1s, client: 1, do: command, number: 15, form: keep-values}
  - {at: 2.1s, client: 1, do: command, number: 16, form: keep-values}
  - {at: 2.1s, client: 1, do: command, number: 17, form: keep-values}
  - {at: 2.1s, client: 1, do: command, number: 18, form: keep-values}
  - {at: 2.1s, client: 1, do: command, number: 19, form: keep-values}
