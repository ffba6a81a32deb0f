# With the bug leases-end-by-a-former-leader of sim/bugs (a new leader counts time from its election on, though batches of the former leader may still add theirs)
# this run fails the check "lease".
version: 1
seed: 69
profile: standard
nodes: 6
spares: 1
safety: 11.002s
liveness: 135.5424s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 100
  message_bytes: 300
  inflight: 8
  apply_bytes: 1
  appends_inflight: 1
  maintain_steps: 4
  snapshot_entries: 5
  tail_entries: 1
  segment_bytes: 1024
network:
  latency_min: 500us
  latency_max: 5ms
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 8
  pipeline: 4
  sessions: true
  attempt: 2s
  deadline: 2s
  padding: 50
  padding_every: 2
  watchers: 1
  holders: 5
faults:
  - {at: 8.87624s, for: 20s, do: rolling}
operations:
  - {at: 7.478416s, client: 5, do: put, key: k1, number: 386}
  - {at: 7.47844s, client: 8, do: put, key: k1, number: 229}
  - {at: 7.478598s, client: 7, do: put-if-present, key: k1, number: 186}
  - {at: 7.478903s, client: 2, do: get, key: k1, number: 160}
  - {at: 7.479291s, client: 3, do: put, key: k1, number: 380}
  - {at: 7.479398s, client: 2, do: get-at, key: k1, node: 7, number: 341}
  - {at: 7.480033s, client: 2, do: get, key: k1, number: 290}
  - {at: 7.480231s, client: 2, do: get, key: k1, number: 127}
  - {at: 7.480635s, client: 3, do: put, key: k1, number: 136}
  - {at: 7.480788s, client: 6, do: get, key: k1, number: 188}
  - {at: 7.483612s, client: 3, do: put-if-present, key: k1, number: 11}
  - {at: 7.483831s, client: 8, do: put, key: k1, number: 82}
  - {at: 7.483838s, client: 4, do: get, key: k1, number: 326}
  - {at: 7.484392s, client: 4, do: get, key: k1, number: 142}
  - {at: 7.485585s, client: 3, do: put, key: k1, number: 123}
  - {at: 7.485857s, client: 2, do: list, key: k1, number: 192}
  - {at: 7.486006s, client: 1, do: put-if-present, key: k1, number: 270}
  - {at: 7.486026s, client: 4, do: put, key: k1, number: 201}
  - {at: 7.486053s, client: 7, do: swap, key: k1, number: 138}
  - {at: 7.486266s, client: 3, do: put, key: k1, number: 203}
  - {at: 7.486616s, client: 7, do: put, key: k1, number: 57}
  - {at: 7.486634s, client: 8, do: get, key: k1, number: 245}
  - {at: 7.486703s, client: 6, do: get, key: k1, number: 368}
  - {at: 7.4868s, client: 4, do: get, key: k1, number: 357}
  - {at: 9.610771s, client: 5, do: swap, key: k1, number: 348}
  - {at: 9.61088s, client: 5, do: put-if-absent, key: k1, number: 330}
