# With the bug snapshot-pin-ignored of sim/bugs (a key that is deleted while a snapshot is written is missing there)
# this run fails the check "state".
version: 1
seed: 62
profile: standard
nodes: 6
safety: 22.515s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 2
  request_ticks: 50
  message_bytes: 300
  inflight: 8
  inflight_bytes: 300
  pending: 2
  uncommitted_bytes: 500
  read_retry_ticks: 1
  maintain_steps: 1
  snapshot_entries: 100
  snapshot_bytes: 500
  tail_entries: 1
  segment_bytes: 65536
  sessions_max: 3
  history_time: 5s
network:
  latency_min: 50us
  latency_max: 20ms
disk:
  sync_min: 100us
  sync_max: 2ms
clients:
  count: 5
  pipeline: 2
  sessions: true
  attempt: 2s
  deadline: 2s
faults:
  - {at: 0s, for: 60s, do: drift, node: "1", ppm: 60000}
  - {at: 0s, for: 60s, do: drift, node: "2", ppm: 60000}
  - {at: 0s, for: 60s, do: drift, node: "3", ppm: 60000}
  - {at: 0s, for: 60s, do: drift, node: "4", ppm: 60000}
  - {at: 0s, for: 60s, do: drift, node: "5", ppm: 60000}
  - {at: 0s, for: 60s, do: drift, node: "6", ppm: 60000}
  - {at: 369.387ms, for: 7.705885s, do: crash-at, node: leader, op: persisted, nth: 8}
  - {at: 7.812164s, for: 1.592952s, do: partition, groups: [[1, 3], [2, 4, 5, 6]]}
  - {at: 9.12465s, for: 28.091ms, do: crash, node: leader}
  - {at: 10.257508s, for: 202.279ms, do: crash, node: follower}
  - {at: 12.574272s, for: 786.035ms, do: crash, node: rising}
  - {at: 13.248786s, for: 5.077041s, do: crash-at, node: any, op: sync, nth: 1}
  - {at: 14.073689s, for: 335.482ms, do: busy, node: leader}
  - {at: 14.557194s, for: 2.715328s, do: client-dies, client: 5}
  - {at: 15.489479s, for: 5.062993s, do: crash-at, node: leader, op: recovery, nth: 2}
  - {at: 20.835926s, for: 5.086019s, do: crash-at, node: leader, op: create, nth: 2}
operations:
  - {at: 12.743ms, client: 5, do: pages, node: 6, number: 122}
  - {at: 563.563ms, client: 3, do: get, key: k4, number: 163}
  - {at: 821.541ms, client: 5, do: swap, key: k3, number: 338}
  - {at: 822.352ms, client: 2, do: clear, key: k3, number: 377}
  - {at: 822.571ms, client: 3, do: get, key: k1, number: 72}
  - {at: 822.617ms, client: 1, do: clear, key: k3, number: 382}
  - {at: 823.815ms, client: 1, do: list, key: k2, number: 195}
  - {at: 823.974ms, client: 3, do: put-if-present, key: k3, number: 161, keyed: true}
  - {at: 824.3ms, client: 4, do: clear, key: k4, number: 130}
  - {at: 824.761ms, client: 4, do: swap, key: k2, number: 203, keyed: true}
  - {at: 824.911ms, client: 2, do: pages, number: 190}
  - {at: 825.817ms, client: 2, do: get, key: k2, number: 135}
  - {at: 825.826ms, client: 4, do: txn, key: k1, number: 249}
  - {at: 825.899ms, client: 2, do: swap, key: k1, number: 100, keyed: true}
  - {at: 826.072ms, client: 5, do: get, key: k1, number: 124}
  - {at: 826.334ms, client: 5, do: swap, key: k2, number: 30, keyed: true}
  - {at: 826.41ms, client: 4, do: put-if-present, key: k4, number: 156}
  - {at: 826.489ms, client: 4, do: put-if-present, key: k3, number: 164, keyed: true}
  - {at: 826.578ms, client: 3, do: delete, key: k3, number: 128, keyed: true}
  - {at: 826.637ms, client: 1, do: get-at, key: k4, node: 5, number: 313}
  - {at: 826.77ms, client: 2, do: list, key: k1, number: 186}
  - {at: 826.774ms, client: 4, do: pages, node: 4, number: 399}
  - {at: 829.161ms, client: 2, do: clear, key: k1, number: 371, keyed: true}
  - {at: 829.856ms, client: 1, do: put-if-absent, key: k4, number: 292, keyed: true}
  - {at: 829.939ms, client: 2, do: swap, key: k4, number: 301}
  - {at: 830.055ms, client: 3, do: again, number: 401}
  - {at: 830.061ms, client: 4, do: pages, number: 24}
  - {at: 830.431ms, client: 1, do: list, key: k4, number: 61}
  - {at: 830.589ms, client: 2, do: put-if-present, key: k1, number: 356}
  - {at: 830.959ms, client: 3, do: again, number: 407}
  - {at: 833.261ms, client: 2, do: again, number: 404}
  - {at: 834.423ms, client: 5, do: again, number: 403}
  - {at: 834.628ms, client: 1, do: again, number: 402}
  - {at: 1.12768s, client: 1, do: again, number: 408}
  - {at: 1.131414s, client: 2, do: put, key: k3, number: 375}
  - {at: 1.325323s, client: 1, do: again, number: 406}
  - {at: 1.64808s, client: 2, do: pages, node: 6, number: 393}
  - {at: 1.813785s, client: 5, do: again, number: 405}
  - {at: 2.001694s, client: 1, do: put-if-present, key: k3, number: 206, keyed: true}
  - {at: 2.648637s, client: 1, do: again, number: 409}
  - {at: 3.833909s, client: 1, do: list, key: k4, number: 246}
  - {at: 5.14349s, client: 5, do: put-if-absent, key: k2, number: 86, keyed: true}
  - {at: 5.146587s, client: 2, do: again, number: 410}
  - {at: 7.31771s, client: 1, do: list, key: k3, number: 351}
  - {at: 7.881127s, client: 1, do: put-if-present, key: k3, number: 286, keyed: true}
  - {at: 7.885563s, client: 5, do: again, number: 411}
  - {at: 8.070784s, client: 5, do: swap, key: k3, number: 15}
  - {at: 8.964273s, client: 5, do: clear, key: k2, number: 360}
  - {at: 12.387633s, client: 1, do: again, number: 415}
  - {at: 13.023307s, client: 5, do: again, number: 414}
  - {at: 14.944067s, client: 4, do: swap, key: k2, number: 148, keyed: true}
  - {at: 15.391163s, client: 3, do: put-if-present, key: k4, number: 259}
  - {at: 15.727423s, client: 3, do: again, number: 416}
  - {at: 16.796846s, client: 4, do: txn, key: k3, number: 339, keyed: true}
  - {at: 16.799513s, client: 1, do: again, number: 417}
  - {at: 17.026776s, client: 2, do: txn, key: k4, number: 310}
  - {at: 17.769871s, client: 5, do: txn, key: k2, number: 354, keyed: true}
  - {at: 18.355933s, client: 2, do: again, number: 418}
  - {at: 18.579563s, client: 1, do: put-if-present, key: k2, number: 330, keyed: true}
  - {at: 18.580059s, client: 5, do: delete, key: k4, number: 25}
  - {at: 18.58019s, client: 2, do: delete, key: k1, number: 145}
  - {at: 18.580579s, client: 2, do: list, key: k3, number: 367}
  - {at: 18.58108s, client: 2, do: clear, key: k3, number: 73}
  - {at: 18.581439s, client: 1, do: clear, key: k1, number: 323, keyed: true}
  - {at: 18.583649s, client: 5, do: swap, key: k3, number: 127}
  - {at: 18.584673s, client: 4, do: list, key: k4, number: 38}
  - {at: 18.584707s, client: 1, do: list, key: k2, number: 349}
  - {at: 18.584755s, client: 4, do: put-if-absent, key: k1, number: 2}
  - {at: 18.58591s, client: 2, do: clear, key: k4, number: 244}
  - {at: 18.586092s, client: 1, do: clear, key: k3, number: 400, keyed: true}
  - {at: 18.586237s, client: 1, do: put, key: k1, number: 187, keyed: true}
  - {at: 18.586778s, client: 5, do: swap, key: k3, number: 126, keyed: true}
  - {at: 18.587704s, client: 4, do: delete, key: k4, number: 308}
  - {at: 18.587846s, client: 4, do: put-if-present, key: k3, number: 223, keyed: true}
  - {at: 18.593755s, client: 1, do: again, number: 422}
  - {at: 18.620118s, client: 5, do: again, number: 424}
  - {at: 18.648302s, client: 2, do: again, number: 420}
  - {at: 18.835253s, client: 2, do: again, number: 419}
  - {at: 19.461251s, client: 5, do: again, number: 421}
  - {at: 19.581295s, client: 5, do: again, number: 423}
  - {at: 19.882813s, client: 5, do: put-if-absent, key: k2, number: 114}
  - {at: 20.272746s, client: 1, do: pages, node: 5, number: 370}
  - {at: 20.781276s, client: 3, do: get-at, key: k4, node: 2, number: 345}
  - {at: 20.782031s, client: 3, do: put-if-present, key: k4, number: 374}
  - {at: 20.782343s, client: 2, do: txn, key: k4, number: 1}
  - {at: 20.783166s, client: 4, do: put, key: k3, number: 321, keyed: true}
  - {at: 20.783203s, client: 5, do: compact, number: 155}
  - {at: 20.783215s, client: 4, do: put-if-present, key: k2, number: 396}
  - {at: 20.784348s, client: 4, do: get, key: k3, number: 275}
  - {at: 20.784816s, client: 5, do: list, key: k3, number: 355}
  - {at: 20.784924s, client: 4, do: put-if-absent, key: k3, number: 176, keyed: true}
  - {at: 20.785029s, client: 4, do: put-if-present, key: k2, number: 180, keyed: true}
  - {at: 20.785237s, client: 1, do: clear, key: k1, number: 21, keyed: true}
  - {at: 20.785492s, client: 3, do: delete, key: k4, number: 175, keyed: true}
  - {at: 20.785568s, client: 1, do: compact, number: 109}
  - {at: 20.785658s, client: 1, do: list, key: k1, number: 212}
  - {at: 20.78574s, client: 5, do: list, key: k2, number: 192}
  - {at: 20.786011s, client: 2, do: list, key: k1, number: 333}
  - {at: 20.786933s, client: 1, do: get-at, key: k1, node: 2, number: 45}
  - {at: 20.787351s, client: 2, do: put-if-present, key: k1, number: 91}
