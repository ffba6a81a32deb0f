# With the bug slow-node-named-permanently of sim/bugs (a node that has recovered stays in the list of slow nodes)
# this run fails the check "slowness".
version: 1
seed: 353
profile: standard
nodes: 3
safety: 32.081s
liveness: 60s
node:
  tick: 50ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 200
  snapshot_entries: 5
  tail_entries: 1000
  segment_bytes: 1024
  lease_reads: true
  avoid_slow_nodes: true
  founding_version: 4
network:
  latency_min: 50us
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 2ms
clients:
  count: 4
  pipeline: 8
  sessions: true
  attempt: 2s
  deadline: 6s
  forward: true
  doubling: true
faults:
  - {at: 2.038688s, for: 14s, do: disk-slow, node: leader, latency: 1s}
operations:
  - {at: 12.37435s, client: 3, do: put, key: k2, number: 179}
  - {at: 12.467593s, client: 4, do: put, key: k1, number: 180}
  - {at: 16.202635s, client: 3, do: put, key: k2, number: 229}
  - {at: 16.290037s, client: 2, do: put, key: k2, number: 230}
  - {at: 24.127528s, client: 1, do: put, key: k1, number: 346}
  - {at: 28.341886s, client: 4, do: put, key: k2, number: 406}
  - {at: 28.405486s, client: 2, do: put, key: k1, number: 407}
  - {at: 28.430918s, client: 3, do: put, key: k1, number: 408}
  - {at: 28.504208s, client: 4, do: put, key: k1, number: 409}
  - {at: 28.562064s, client: 2, do: put, key: k2, number: 410}
  - {at: 28.58541s, client: 4, do: put, key: k2, number: 411}
  - {at: 28.61094s, client: 2, do: put, key: k1, number: 412}
  - {at: 28.858391s, client: 3, do: get-at, key: k4, node: 1, number: 417}
  - {at: 28.916261s, client: 1, do: put, key: k2, number: 418}
  - {at: 28.992755s, client: 3, do: get, key: k2, number: 419}
  - {at: 29.085108s, client: 3, do: put, key: k2, number: 420}
  - {at: 29.130332s, client: 1, do: put, key: k2, number: 421}
  - {at: 29.182076s, client: 3, do: put, key: k1, number: 422}
  - {at: 29.247708s, client: 3, do: put, key: k4, number: 423}
  - {at: 29.358451s, client: 2, do: get, key: k2, number: 424}
  - {at: 29.991205s, client: 2, do: put, key: k4, number: 433}
  - {at: 30.023756s, client: 1, do: get-at, key: k2, node: 3, number: 434}
  - {at: 30.070765s, client: 3, do: get, key: k2, number: 435}
  - {at: 30.119922s, client: 3, do: put, key: k4, number: 436}
  - {at: 30.363016s, client: 4, do: put, key: k1, number: 439}
  - {at: 30.468604s, client: 1, do: put, key: k2, number: 440}
  - {at: 30.715976s, client: 4, do: get, key: k2, number: 443}
  - {at: 30.835123s, client: 3, do: put, key: k2, number: 444}
  - {at: 30.888863s, client: 3, do: put, key: k1, number: 445}
  - {at: 30.976445s, client: 4, do: put, key: k2, number: 446}
  - {at: 31.027855s, client: 4, do: get, key: k3, number: 447}
  - {at: 31.110003s, client: 2, do: put, key: k2, number: 448}
  - {at: 31.156364s, client: 4, do: put, key: k4, number: 449}
  - {at: 31.185384s, client: 1, do: put, key: k2, number: 450}
  - {at: 31.412924s, client: 4, do: put, key: k2, number: 453}
  - {at: 31.501266s, client: 3, do: get, key: k1, number: 454}
  - {at: 31.749453s, client: 2, do: put, key: k1, number: 457}
  - {at: 31.859602s, client: 2, do: get-at, key: k2, node: 1, number: 458}
