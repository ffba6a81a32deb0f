# With the bug slow-node-campaigns-first of sim/bugs (a slow node campaigns as early as any other)
# this run fails the check "slowness".
version: 1
seed: 230
profile: standard
nodes: 5
safety: 6.503s
liveness: 60s
node:
  tick: 50ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 200
  snapshot_entries: 5
  tail_entries: 1000
  segment_bytes: 1024
  avoid_slow_nodes: true
  founding_version: 4
network:
  latency_min: 50us
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 2ms
cost:
  write: 100ms
clients:
  count: 4
  pipeline: 8
  sessions: true
  attempt: 2s
  deadline: 6s
  forward: true
  doubling: true
faults:
  - {at: 0s, for: 22.78723s, do: cancel, ppm: 125000}
operations:
  - {at: 0s, client: 1, do: put, key: k1, number: 1}
  - {at: 38.552ms, client: 4, do: put, key: k4, number: 2}
  - {at: 151.047ms, client: 3, do: get-at, key: k4, node: 3, number: 3}
  - {at: 233.884ms, client: 2, do: get, key: k2, number: 4}
  - {at: 318.17ms, client: 3, do: get-at, key: k1, node: 4, number: 5}
  - {at: 381.178ms, client: 2, do: get, key: k4, number: 6}
  - {at: 406.606ms, client: 3, do: get, key: k4, number: 7}
  - {at: 513.14ms, client: 3, do: put, key: k3, number: 8}
  - {at: 610.919ms, client: 2, do: get, key: k2, number: 9}
  - {at: 695.353ms, client: 2, do: get-at, key: k3, node: 5, number: 10}
  - {at: 793.217ms, client: 2, do: put, key: k1, number: 11}
  - {at: 901.817ms, client: 4, do: get-at, key: k3, node: 4, number: 12}
  - {at: 979.077ms, client: 3, do: put, key: k2, number: 13}
  - {at: 1.04267s, client: 3, do: get, key: k1, number: 14}
  - {at: 1.462841s, client: 1, do: get, key: k3, number: 22}
  - {at: 1.55551s, client: 3, do: put, key: k1, number: 23}
  - {at: 1.604171s, client: 2, do: put, key: k1, number: 24}
  - {at: 1.689689s, client: 3, do: get, key: k3, number: 25}
  - {at: 1.883442s, client: 1, do: get, key: k4, number: 27}
  - {at: 1.962106s, client: 3, do: get-at, key: k2, node: 2, number: 28}
  - {at: 2.034613s, client: 1, do: put, key: k1, number: 29}
  - {at: 2.10526s, client: 2, do: get, key: k1, number: 30}
  - {at: 2.157846s, client: 3, do: put, key: k4, number: 31}
  - {at: 2.203902s, client: 1, do: get-at, key: k3, node: 4, number: 32}
  - {at: 2.280733s, client: 1, do: get-at, key: k4, node: 5, number: 33}
  - {at: 2.363311s, client: 2, do: put, key: k1, number: 34}
  - {at: 2.394659s, client: 2, do: put, key: k1, number: 35}
  - {at: 2.438783s, client: 4, do: get-at, key: k4, node: 2, number: 36}
  - {at: 2.49101s, client: 3, do: put, key: k3, number: 37}
  - {at: 2.576514s, client: 4, do: put, key: k3, number: 38}
  - {at: 2.624213s, client: 4, do: put, key: k1, number: 39}
  - {at: 2.740683s, client: 1, do: put, key: k3, number: 40}
  - {at: 2.828673s, client: 3, do: put, key: k4, number: 41}
  - {at: 2.885978s, client: 4, do: get, key: k4, number: 42}
  - {at: 2.915329s, client: 4, do: put, key: k4, number: 43}
  - {at: 2.977568s, client: 4, do: get-at, key: k3, node: 2, number: 44}
  - {at: 3.035474s, client: 2, do: put, key: k4, number: 45}
  - {at: 3.11116s, client: 1, do: put, key: k4, number: 46}
  - {at: 3.140001s, client: 2, do: put, key: k4, number: 47}
  - {at: 3.243018s, client: 2, do: get-at, key: k3, node: 2, number: 48}
  - {at: 3.309004s, client: 4, do: put, key: k1, number: 49}
  - {at: 3.40894s, client: 1, do: get-at, key: k3, node: 1, number: 50}
  - {at: 3.50877s, client: 2, do: put, key: k3, number: 51}
  - {at: 3.556876s, client: 3, do: get-at, key: k3, node: 2, number: 52}
  - {at: 3.577671s, client: 4, do: put, key: k1, number: 53}
  - {at: 3.722491s, client: 4, do: get-at, key: k4, node: 5, number: 56}
  - {at: 3.750016s, client: 3, do: get, key: k2, number: 57}
  - {at: 3.817281s, client: 3, do: get, key: k1, number: 58}
  - {at: 3.873331s, client: 3, do: put, key: k1, number: 59}
  - {at: 3.932591s, client: 2, do: get-at, key: k4, node: 3, number: 60}
  - {at: 3.958078s, client: 1, do: put, key: k4, number: 61}
  - {at: 4.29139s, client: 2, do: get, key: k3, number: 66}
  - {at: 4.352262s, client: 3, do: get-at, key: k2, node: 1, number: 67}
  - {at: 4.445684s, client: 1, do: put, key: k4, number: 68}
  - {at: 4.495004s, client: 3, do: put, key: k2, number: 69}
  - {at: 4.557682s, client: 2, do: get, key: k4, number: 70}
  - {at: 4.657578s, client: 1, do: get, key: k2, number: 71}
  - {at: 4.773235s, client: 2, do: put, key: k1, number: 72}
  - {at: 4.857935s, client: 4, do: put, key: k2, number: 73}
  - {at: 4.95194s, client: 1, do: get, key: k3, number: 74}
  - {at: 5.001981s, client: 2, do: put, key: k1, number: 75}
  - {at: 5.103569s, client: 4, do: get, key: k4, number: 76}
  - {at: 5.201839s, client: 2, do: put, key: k2, number: 77}
  - {at: 5.313399s, client: 2, do: put, key: k4, number: 78}
  - {at: 5.351858s, client: 2, do: put, key: k3, number: 79}
  - {at: 5.667704s, client: 4, do: put, key: k3, number: 84}
  - {at: 5.77142s, client: 4, do: put, key: k2, number: 85}
  - {at: 5.950996s, client: 1, do: put, key: k1, number: 88}
  - {at: 6.025137s, client: 2, do: put, key: k4, number: 89}
  - {at: 6.054421s, client: 3, do: get-at, key: k2, node: 4, number: 90}
  - {at: 6.144765s, client: 3, do: put, key: k4, number: 91}
