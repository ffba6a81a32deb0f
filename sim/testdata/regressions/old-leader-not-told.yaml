# With the bug old-leader-not-told of sim/bugs (a leader of an earlier term is not informed of the later term)
# this run fails the check "term".
version: 1
seed: 134
profile: standard
nodes: 5
safety: 51.3779s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 2
  request_ticks: 50
  data_bytes: 500
  snapshot_entries: 5
  tail_entries: 1000
  segment_bytes: 65536
network:
  latency_min: 50us
  latency_max: 5ms
  duplicate_ppm: 20000
  reorder_ppm: 200000
  reorder_max: 50ms
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 4
  pipeline: 1
  sessions: false
  attempt: 500ms
  deadline: 2s
  padding: 1000
  padding_every: 2
faults:
  - {at: 9s, do: disk-hang, node: "1"}
  - {at: 36.78s, for: 1.448896s, do: isolate, node: "3"}
  - {at: 38s, do: disk-hang, node: "1"}
  - {at: 48.8s, for: 1.066769s, do: isolate, node: "3"}
  - {at: 49.8s, for: 1.75s, do: disk-hang, node: "1"}
operations:
  - {at: 22s, client: 3, do: get, key: k1, target: deposed, number: 214}
  - {at: 23s, client: 3, do: get, key: k1, target: deposed, number: 26}
  - {at: 23s, client: 2, do: get-at, key: k1, node: 2, number: 262}
  - {at: 23s, client: 2, do: get, key: k1, number: 185}
  - {at: 23s, client: 2, do: get, key: k1, number: 255}
  - {at: 23s, client: 1, do: put, key: k1, number: 58}
  - {at: 23s, client: 2, do: get, key: k1, target: leader, number: 304}
  - {at: 23s, client: 1, do: get, key: k1, number: 305}
  - {at: 23s, client: 2, do: get, key: k1, target: deposed, number: 238}
  - {at: 23.15s, client: 1, do: get, key: k1, target: leader, number: 225}
  - {at: 23.18s, client: 1, do: get, key: k1, target: deposed, number: 171}
  - {at: 23.19s, client: 1, do: get, key: k1, target: deposed, number: 27}
  - {at: 23s, client: 4, do: put, key: k2, number: 145}
  - {at: 23s, client: 2, do: put, key: k1, number: 140}
  - {at: 23s, client: 4, do: put, key: k1, number: 20}
  - {at: 23s, client: 1, do: get, key: k1, target: deposed, number: 267}
  - {at: 23s, client: 3, do: put, key: k1, number: 248}
  - {at: 23.297572s, client: 3, do: put, key: k1, number: 180}
  - {at: 23.323933s, client: 2, do: get-at, key: k1, node: 4, number: 386}
  - {at: 23.423933s, client: 2, do: put, key: k3, target: leader, number: 43}
  - {at: 23.428294s, client: 1, do: get, key: k1, target: deposed, number: 290}
  - {at: 23.432397s, client: 4, do: get-at, key: k1, node: 3, number: 331}
  - {at: 23.5051s, client: 3, do: get, key: k1, target: deposed, number: 198}
  - {at: 23.52643s, client: 2, do: get, key: k1, number: 207}
  - {at: 23.537473s, client: 4, do: get, key: k1, target: deposed, number: 182}
  - {at: 23.549122s, client: 1, do: get, key: k1, target: leader, number: 397}
  - {at: 23.706399s, client: 4, do: put, key: k1, target: leader, number: 94}
  - {at: 23.715121s, client: 1, do: get, key: k1, number: 115}
  - {at: 23.755417s, client: 4, do: put, key: k4, target: leader, number: 337}
  - {at: 23.77214s, client: 1, do: put, key: k1, number: 92}
  - {at: 23.783839s, client: 2, do: get-at, key: k1, node: 2, number: 325}
  - {at: 23.80158s, client: 4, do: get, key: k1, target: deposed, number: 59}
  - {at: 23.827072s, client: 2, do: get, key: k1, target: deposed, number: 45}
  - {at: 23.83562s, client: 3, do: get, key: k1, number: 97}
  - {at: 23.836237s, client: 3, do: get, key: k1, target: deposed, number: 160}
  - {at: 49.006937s, client: 4, do: get, key: k1, target: leader, number: 345}
  - {at: 49.012967s, client: 2, do: put, key: k1, number: 179}
  - {at: 49.016482s, client: 4, do: get, key: k1, number: 65}
  - {at: 49.027937s, client: 3, do: get, key: k1, target: leader, number: 12}
  - {at: 49.036178s, client: 2, do: put, key: k1, target: leader, number: 120}
  - {at: 49.062762s, client: 3, do: put, key: k1, target: leader, number: 240}
  - {at: 49.065929s, client: 4, do: get, key: k1, number: 40}
  - {at: 49.080578s, client: 3, do: get, key: k1, target: deposed, number: 32}
  - {at: 49.088436s, client: 3, do: get, key: k1, number: 25}
  - {at: 49.089305s, client: 2, do: put, key: k1, target: leader, number: 172}
  - {at: 49.090907s, client: 2, do: put, key: k1, number: 361}
  - {at: 49.138748s, client: 4, do: put, key: k1, number: 132}
  - {at: 49.143594s, client: 3, do: get, key: k1, target: deposed, number: 338}
  - {at: 49.166734s, client: 1, do: get-at, key: k1, node: 2, number: 226}
  - {at: 49.167682s, client: 3, do: get, key: k1, target: leader, number: 251}
  - {at: 49.181077s, client: 1, do: delete, key: k1, number: 252}
  - {at: 49.221824s, client: 1, do: get-at, key: k1, node: 3, number: 394}
  - {at: 49.231569s, client: 2, do: get, key: k1, target: deposed, number: 34}
  - {at: 49.451014s, client: 2, do: get, key: k1, number: 169}
  - {at: 49.462422s, client: 4, do: get, key: k4, target: leader, number: 21}
  - {at: 49.466201s, client: 2, do: get, key: k1, number: 49}
  - {at: 49.697366s, client: 4, do: swap, key: k1, target: leader, number: 259}
  - {at: 49.699217s, client: 3, do: put, key: k1, target: leader, number: 168}
  - {at: 49.716725s, client: 2, do: put, key: k1, number: 320}
  - {at: 49.71895s, client: 4, do: get, key: k1, target: leader, number: 149}
  - {at: 49.721567s, client: 4, do: get, key: k1, number: 282}
  - {at: 49.735204s, client: 2, do: get, key: k1, number: 44}
  - {at: 49.749225s, client: 1, do: get, key: k1, target: deposed, number: 390}
  - {at: 49.757817s, client: 4, do: get-at, key: k1, node: 2, number: 167}
  - {at: 49.761731s, client: 2, do: put, key: k1, target: leader, number: 90}
  - {at: 49.7646s, client: 2, do: put, key: k1, target: leader, number: 113}
