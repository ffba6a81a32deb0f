# With the bug preview-keeps-keys of sim/bugs (during a large delete, gets return its revision and the keys that it deletes)
# this run fails the check "linearizability".
version: 1
seed: 63
profile: standard
nodes: 5
spares: 2
safety: 60s
liveness: 65.5807s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  entry_commands: 3
  message_bytes: 300
  inflight_bytes: 1000
  apply_bytes: 300
  appends_inflight: 1
  read_retry_ticks: 1
  data_bytes: 500
  snapshot_entries: 20
  tail_entries: 50
  segment_bytes: 4096
network:
  latency_min: 500us
  latency_max: 1ms
  loss_ppm: 1000
  duplicate_ppm: 1000
  reorder_ppm: 10000
  reorder_max: 50ms
disk:
  sync_min: 100us
  sync_max: 2ms
clients:
  count: 7
  pipeline: 2
  sessions: false
  attempt: 2s
  deadline: 10s
  forward: true
  holders: 5
faults:
  - {at: 58.038ms, for: 5.335s, do: disk-error, node: "2", op: rename, nth: 1}
  - {at: 122.996ms, do: storm, node: "5", period: 1.593624s}
  - {at: 2.07132s, for: 691.847ms, do: suspend, node: "4"}
  - {at: 2.362205s, for: 229.33ms, do: isolate, node: "5"}
  - {at: 2.367195s, for: 2.374753s, do: partition, groups: [[2, 4], [1, 3, 5, 6, 7]]}
  - {at: 3.134094s, for: 6.841026s, do: disk-error, node: "3", op: remove, nth: 1}
  - {at: 3.305846s, for: 357.082ms, do: isolate, node: follower}
  - {at: 3.616394s, for: 1.924552s, do: storm, node: any, period: 1.826618s}
  - {at: 6.605755s, for: 4.645523s, do: swap-disks, node: "3"}
  - {at: 7.256976s, for: 751.959ms, do: one-way, node: any, peer: "5"}
  - {at: 7.710499s, for: 882.538ms, do: slow, node: "3", latency: 200.359ms}
  - {at: 9.133755s, for: 100.033ms, do: suspend, node: "1"}
  - {at: 9.524578s, for: 92.406ms, do: isolate, node: "5"}
  - {at: 10.466344s, when: takes-snapshot, for: 8.726712s, do: isolate, node: leader}
  - {at: 11.693547s, when: campaigns, for: 2.380533s, do: isolate, node: other}
  - {at: 20.984374s, for: 1.109811s, do: swap-disks, node: "2", part: log}
operations:
  - {at: 4.965611s, client: 5, do: get, key: k1, number: 256}
  - {at: 5.730923s, client: 5, do: get, key: k1, number: 332}
  - {at: 9.458572s, client: 6, do: get, key: k1, number: 246}
  - {at: 10.343173s, client: 4, do: get, key: k1, number: 243}
  - {at: 10.384494s, client: 4, do: delete-swap, key: k1, number: 386}
  - {at: 13.060911s, client: 2, do: clear, key: k1, number: 80}
  - {at: 14.816612s, client: 3, do: put, key: k1, number: 141}
  - {at: 15.229593s, client: 6, do: get, key: k1, number: 264}
  - {at: 15.229704s, client: 5, do: list, key: k2, number: 149}
  - {at: 15.229723s, client: 3, do: put-if-present, key: k1, number: 142}
  - {at: 15.229814s, client: 7, do: get, key: k1, number: 25}
  - {at: 15.22983s, client: 2, do: clear, key: k1, number: 356}
  - {at: 15.229938s, client: 1, do: clear, key: k1, number: 310}
  - {at: 15.23024s, client: 3, do: put-if-present, key: k1, number: 311}
  - {at: 15.230277s, client: 6, do: delete-swap, key: k2, number: 179}
  - {at: 15.230288s, client: 2, do: get-at, key: k1, node: 4, number: 342}
  - {at: 15.230356s, client: 2, do: get-at, key: k2, node: 6, number: 97}
  - {at: 15.230491s, client: 7, do: get-at, key: k1, node: 2, number: 109}
  - {at: 15.230519s, client: 7, do: get, key: k2, number: 191}
  - {at: 15.327227s, client: 5, do: put-if-present, key: k1, number: 301}
  - {at: 15.327486s, client: 1, do: get, key: k1, number: 102}
  - {at: 15.327656s, client: 7, do: delete-swap, key: k1, number: 130}
  - {at: 15.327673s, client: 2, do: get, key: k1, number: 153}
  - {at: 15.327705s, client: 5, do: get, key: k1, number: 379}
  - {at: 15.327713s, client: 1, do: get, key: k2, number: 95}
  - {at: 15.327923s, client: 5, do: delete, key: k2, number: 325}
  - {at: 15.327966s, client: 2, do: list, key: k2, number: 289}
  - {at: 15.328015s, client: 2, do: get, key: k2, number: 10}
  - {at: 15.328042s, client: 1, do: get, key: k2, number: 136}
  - {at: 15.328055s, client: 3, do: get, key: k1, number: 118}
  - {at: 15.328208s, client: 6, do: clear, key: k2, number: 335}
  - {at: 18.713758s, client: 5, do: get, key: k1, number: 345}
  - {at: 21.155295s, client: 6, do: remove, node: 4, number: 403}
  - {at: 21.354745s, client: 3, do: add, node: 7, number: 414}
  - {at: 22.539924s, client: 7, do: add, node: 6, number: 404}
  - {at: 22.865242s, client: 3, do: get-at, key: k1, target: leader, number: 385}
  - {at: 22.86949s, client: 6, do: put, key: k1, number: 186}
  - {at: 23.10102s, client: 3, do: get, key: k1, number: 330}
  - {at: 23.134344s, client: 6, do: promote, node: 7, number: 419}
  - {at: 23.136068s, client: 4, do: get-at, key: k1, target: leader, number: 208}
  - {at: 23.140135s, client: 1, do: get-at, key: k2, target: leader, number: 70}
  - {at: 23.185946s, client: 3, do: clear, key: k1, target: leader, number: 4}
  - {at: 23.192906s, client: 5, do: put-if-present, key: k2, number: 298}
  - {at: 23.197968s, client: 1, do: get-at, key: k1, target: deposed, number: 388}
