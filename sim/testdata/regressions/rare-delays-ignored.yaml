# With the bug rare-delays-ignored of sim/bugs (only delays that occur most of the time count, so that pauses go unnoticed)
# this run fails the check "slowness".
version: 1
seed: 2000108
profile: standard
nodes: 3
safety: 12.595226s
liveness: 60s
node:
  tick: 50ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  avoid_slow_nodes: true
network:
  latency_min: 50us
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 4
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 6s
faults:
  - {at: 561.648ms, for: 14s, do: starve, node: "3", ppm: 800000, period: 5s}
operations:
  - {at: 239ms, client: 4, do: put, key: k1, number: 1}
  - {at: 1.478165s, client: 2, do: put, key: k1, number: 2}
  - {at: 1.973862s, client: 2, do: put, key: k1, number: 3}
  - {at: 2.007867s, client: 1, do: put, key: k1, number: 4}
  - {at: 2.045478s, client: 2, do: put, key: k1, number: 5}
  - {at: 2.251853s, client: 4, do: put, key: k1, number: 6}
  - {at: 2.417612s, client: 2, do: put, key: k1, number: 7}
  - {at: 2.457194s, client: 1, do: put, key: k1, number: 8}
  - {at: 2.754634s, client: 3, do: put, key: k1, number: 9}
  - {at: 2.824018s, client: 2, do: put, key: k1, number: 10}
  - {at: 2.850002s, client: 3, do: put, key: k1, number: 11}
  - {at: 2.956647s, client: 4, do: put, key: k1, number: 12}
  - {at: 2.987334s, client: 4, do: put, key: k1, number: 13}
  - {at: 3.084696s, client: 3, do: put, key: k1, number: 14}
  - {at: 3.278486s, client: 1, do: put, key: k1, number: 15}
  - {at: 3.376917s, client: 2, do: put, key: k1, number: 16}
  - {at: 3.772518s, client: 4, do: put, key: k1, number: 17}
  - {at: 3.937026s, client: 1, do: put, key: k1, number: 18}
  - {at: 4.111998s, client: 3, do: put, key: k1, number: 19}
  - {at: 4.140704s, client: 1, do: put, key: k1, number: 20}
  - {at: 4.293663s, client: 3, do: put, key: k1, number: 21}
  - {at: 4.352542s, client: 2, do: put, key: k1, number: 22}
  - {at: 4.427208s, client: 2, do: put, key: k1, number: 23}
  - {at: 4.46318s, client: 2, do: put, key: k1, number: 24}
  - {at: 4.504225s, client: 3, do: put, key: k1, number: 25}
  - {at: 4.640573s, client: 3, do: put, key: k1, number: 26}
  - {at: 4.668913s, client: 4, do: put, key: k1, number: 27}
