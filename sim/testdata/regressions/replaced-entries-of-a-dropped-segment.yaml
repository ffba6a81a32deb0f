# Once showed: the simulator's reader of disks misplaced entries that replace those of a segment that is gone.
# Shrunk from seed 2836992223 (standard): fails with durability: n1 has applied entry 208, which is not on its disk
# A simulated run. Start it with `lockstep sim --plan FILE`; edit it at will.
version: 1
seed: 2836992223
profile: standard
nodes: 4
safety: 33.974s
liveness: 146s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 100
  entry_bytes: 200
  entry_commands: 1
  inflight: 8
  apply_bytes: 1
  appends_inflight: 2
  uncommitted_bytes: 500
  snapshot_entries: 5
  snapshot_bytes: 5000
  tail_entries: 1000
  segment_bytes: 16384
  sessions_max: 8
  history_bytes: 5000
  history_time: 5s
network:
  latency_min: 50us
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 8
  pipeline: 2
  sessions: true
  attempt: 500ms
  deadline: 5s
  padding: 50
  padding_every: 2
  forward: true
faults:
  - {at: 0s, for: 33.974s, do: cancel, ppm: 125000}
  - {at: 0s, for: 33.974s, do: break-forward, ppm: 62500}
  - {at: 3.926511s, for: 709.811ms, do: isolate, node: leader}
  - {at: 3.997243s, when: stands, after: 1.988ms, for: 148.21ms, do: client-dies, client: 5}
  - {at: 4.528649s, for: 2.806291s, do: crash, node: "3"}
  - {at: 5.068277s, for: 531.363ms, do: clock-jump, node: leader, latency: 252.553ms}
  - {at: 6.461162s, for: 6.67398s, do: short-write, node: follower, nth: 2}
  - {at: 6.608209s, when: campaigns, after: 80.787ms, for: 970.487ms, do: crash, node: other}
  - {at: 7.248784s, for: 7.599168s, do: disk-slow, node: "1", latency: 244.815ms}
  - {at: 7.248784s, for: 7.599168s, do: disk-slow, node: "2", latency: 775.532ms}
  - {at: 7.248784s, for: 7.599168s, do: disk-slow, node: "3", latency: 107.669ms}
  - {at: 7.248784s, for: 7.599168s, do: disk-slow, node: "4", latency: 62.676ms}
  - {at: 8.248784s, for: 1.730951s, do: isolate, node: leader}
  - {at: 8.26819s, for: 2.97095s, do: clock-jump, node: leader, latency: 4.870967s}
  - {at: 9.1227s, for: 1.976332s, do: crash, node: follower}
  - {at: 9.428217s, for: 1.706305s, do: isolate, node: any}
  - {at: 9.760205s, for: 2.878903s, do: isolate, node: leader}
  - {at: 10.977628s, for: 1.019197s, do: disk-slow, node: leader, latency: 63.155ms}
  - {at: 12.500593s, for: 3.522288s, do: pause, node: leader}
  - {at: 13.690412s, for: 270.445ms, do: pause, node: follower}
  - {at: 14.68796s, for: 664.569ms, do: pause, node: follower}
  - {at: 16.051816s, for: 49.337ms, do: isolate, node: "1"}
  - {at: 16.889484s, for: 1.775851s, do: clog, node: leader}
  - {at: 20.557828s, for: 5.834766s, do: disk-error, node: "2", nth: 1}
  - {at: 22.581647s, for: 2.32388s, do: pause, node: "4"}
  - {at: 24.738865s, for: 7.135317s, do: isolate, node: leader}
  - {at: 29.633567s, for: 1.544658s, do: crash, node: rising}
  - {at: 32.250759s, for: 7.834249s, do: crash, node: leader}
  - {at: 33.475653s, for: 7.601058s, do: crash, node: follower}
operations:
  - {at: 74.701ms, client: 6, do: put-if-absent, key: k2, number: 363, keyed: true}
  - {at: 81.979ms, client: 2, do: again, number: 401}
  - {at: 179.354ms, client: 1, do: put-if-present, key: k2, number: 324}
  - {at: 184.115ms, client: 2, do: put, key: k2, number: 148}
  - {at: 420.919ms, client: 4, do: delete, key: k2, number: 259}
  - {at: 422.639ms, client: 2, do: put, key: k1, number: 243}
  - {at: 425.673ms, client: 3, do: delete, key: k1, number: 163, keyed: true}
  - {at: 426.896ms, client: 2, do: get, key: k1, number: 385}
  - {at: 1.012436s, client: 8, do: again, number: 402}
  - {at: 6.12375s, client: 1, do: get, key: k1, number: 308}
  - {at: 6.970443s, client: 3, do: get, key: k1, number: 352}
  - {at: 8.031343s, client: 8, do: put, key: k1, target: leader, number: 114}
  - {at: 8.081628s, client: 7, do: get, key: k1, number: 9}
  - {at: 8.089416s, client: 1, do: delete-swap, key: k1, target: leader, number: 329}
  - {at: 8.091285s, client: 6, do: get-at, key: k1, target: deposed, number: 397}
  - {at: 8.164156s, client: 8, do: get-at, key: k1, target: deposed, number: 187}
  - {at: 8.170908s, client: 6, do: delete, key: k2, target: leader, number: 82}
  - {at: 8.394536s, client: 5, do: txn, key: k1, number: 239, keyed: true}
  - {at: 8.399518s, client: 7, do: get-at, key: k1, target: deposed, number: 119}
  - {at: 8.401001s, client: 8, do: get-at, key: k1, target: deposed, number: 145}
  - {at: 8.424562s, client: 1, do: delete-swap, key: k2, target: leader, number: 11}
  - {at: 8.431819s, client: 8, do: txn, key: k1, target: leader, number: 45}
  - {at: 8.484669s, client: 1, do: pages, number: 165}
  - {at: 8.48794s, client: 1, do: clear, key: k1, number: 289, keyed: true}
  - {at: 8.504127s, client: 2, do: again, number: 403}
  - {at: 8.619999s, client: 1, do: put-if-present, key: k1, target: leader, number: 130}
  - {at: 8.634467s, client: 1, do: put, key: k2, number: 341, keyed: true}
  - {at: 8.643263s, client: 8, do: again, number: 405}
  - {at: 8.812783s, client: 6, do: put-if-absent, key: k2, target: leader, number: 179}
  - {at: 8.871847s, client: 3, do: get, key: k1, number: 278}
  - {at: 8.973588s, client: 4, do: put-if-absent, key: k1, target: leader, number: 272}
  - {at: 9.007411s, client: 7, do: again, number: 404}
  - {at: 9.076905s, client: 1, do: delete, key: k1, number: 55, keyed: true}
  - {at: 9.085677s, client: 4, do: again, number: 406}
  - {at: 9.124001s, client: 3, do: put, key: k1, number: 26, keyed: true}
  - {at: 9.142944s, client: 6, do: put, key: k2, target: leader, number: 250}
  - {at: 9.235015s, client: 4, do: get-at, key: k1, target: deposed, number: 147}
  - {at: 9.311385s, client: 3, do: get-at, key: k2, target: deposed, number: 390}
  - {at: 9.349491s, client: 3, do: delete, key: k2, target: leader, number: 36}
  - {at: 9.417142s, client: 8, do: pages, number: 50}
  - {at: 9.435123s, client: 8, do: get, key: k1, number: 268}
  - {at: 9.46264s, client: 7, do: put-if-present, key: k2, target: leader, number: 349}
  - {at: 9.469101s, client: 8, do: get-at, key: k1, node: 2, number: 191}
  - {at: 9.529011s, client: 4, do: get-at, key: k1, target: leader, number: 357}
  - {at: 9.536536s, client: 7, do: again, number: 407}
  - {at: 9.62801s, client: 4, do: get, key: k1, number: 355}
  - {at: 9.646676s, client: 7, do: get-at, key: k2, target: deposed, number: 54}
  - {at: 9.661334s, client: 3, do: delete, key: k2, number: 321}
  - {at: 9.67377s, client: 6, do: clear, key: k1, target: leader, number: 273}
  - {at: 9.709337s, client: 5, do: get, key: k1, number: 156}
  - {at: 9.774037s, client: 2, do: txn, key: k1, target: leader, number: 100}
  - {at: 9.824921s, client: 1, do: get-at, key: k1, target: deposed, number: 351}
  - {at: 9.83224s, client: 3, do: put, key: k1, target: leader, number: 57}
  - {at: 9.844967s, client: 1, do: delete, key: k1, target: leader, number: 262}
  - {at: 9.857881s, client: 1, do: get-at, key: k1, target: deposed, number: 86}
  - {at: 9.875658s, client: 2, do: put-if-present, key: k1, target: leader, number: 337}
  - {at: 9.895418s, client: 7, do: get-at, key: k2, target: leader, number: 396}
  - {at: 9.902152s, client: 1, do: get, key: k1, number: 172}
  - {at: 9.924578s, client: 3, do: get, key: k2, number: 70}
  - {at: 9.931445s, client: 5, do: delete, key: k2, number: 279}
  - {at: 9.93476s, client: 2, do: put, key: k1, number: 264}
  - {at: 9.985171s, client: 4, do: put, key: k2, target: leader, number: 7}
  - {at: 10.011904s, client: 3, do: get-at, key: k2, target: leader, number: 166}
  - {at: 10.017878s, client: 5, do: put, key: k1, number: 359}
  - {at: 10.065768s, client: 4, do: put, key: k2, target: leader, number: 143}
  - {at: 10.075323s, client: 1, do: get-at, key: k1, target: deposed, number: 223}
  - {at: 10.134824s, client: 3, do: get-at, key: k1, target: deposed, number: 15}
  - {at: 10.174629s, client: 7, do: txn, key: k1, target: leader, number: 399}
  - {at: 10.196677s, client: 7, do: txn, key: k1, number: 347}
  - {at: 10.200255s, client: 5, do: get, key: k2, number: 1}
  - {at: 10.212226s, client: 2, do: get-at, key: k2, target: deposed, number: 160}
  - {at: 10.227808s, client: 8, do: clear, key: k1, number: 328, keyed: true}
  - {at: 10.230432s, client: 2, do: again, number: 408}
  - {at: 10.264016s, client: 7, do: delete-swap, key: k2, target: leader, number: 49}
  - {at: 10.307918s, client: 5, do: get, key: k2, number: 186}
  - {at: 10.307968s, client: 1, do: delete-swap, key: k2, number: 296, keyed: true}
  - {at: 10.325816s, client: 5, do: put, key: k1, target: leader, number: 21}
  - {at: 10.334185s, client: 5, do: get, key: k2, number: 232}
  - {at: 10.42246s, client: 6, do: put-if-present, key: k2, target: leader, number: 255}
  - {at: 10.449671s, client: 6, do: get, key: k1, number: 92}
  - {at: 10.603368s, client: 5, do: again, number: 409}
  - {at: 10.645965s, client: 5, do: get, key: k1, number: 161}
  - {at: 10.657598s, client: 8, do: txn, key: k2, number: 39}
  - {at: 10.668968s, client: 5, do: get-at, key: k1, target: leader, number: 73}
  - {at: 10.710727s, client: 1, do: put-if-present, key: k1, target: leader, number: 128}
  - {at: 10.718062s, client: 1, do: get-at, key: k2, target: deposed, number: 307}
  - {at: 10.754278s, client: 1, do: delete-swap, key: k2, target: leader, number: 291}
  - {at: 10.791557s, client: 3, do: get-at, key: k1, node: 2, number: 129}
  - {at: 10.810016s, client: 8, do: clear, key: k1, number: 241}
  - {at: 10.841201s, client: 3, do: put, key: k1, number: 98}
  - {at: 10.896191s, client: 7, do: put-if-absent, key: k2, number: 346}
  - {at: 10.897185s, client: 1, do: get, key: k2, number: 395}
  - {at: 10.901808s, client: 4, do: clear, key: k2, number: 91, keyed: true}
  - {at: 10.916645s, client: 4, do: txn, key: k2, target: leader, number: 380}
  - {at: 11.040596s, client: 3, do: get-at, key: k1, target: leader, number: 78}
  - {at: 11.062698s, client: 7, do: put-if-absent, key: k2, target: leader, number: 379}
  - {at: 11.068728s, client: 7, do: get-at, key: k2, target: deposed, number: 171}
  - {at: 11.080729s, client: 7, do: get, key: k1, number: 124}
  - {at: 11.121754s, client: 4, do: delete-swap, key: k2, target: leader, number: 299}
  - {at: 11.143159s, client: 1, do: get-at, key: k1, target: deposed, number: 231}
  - {at: 11.16842s, client: 2, do: get-at, key: k1, node: 4, number: 170}
  - {at: 11.195598s, client: 2, do: get-at, key: k1, target: deposed, number: 30}
  - {at: 11.263283s, client: 4, do: get, key: k1, number: 53}
  - {at: 11.270621s, client: 3, do: get-at, key: k1, target: deposed, number: 153}
  - {at: 11.297876s, client: 2, do: get-at, key: k1, target: leader, number: 99}
  - {at: 11.302538s, client: 3, do: put, key: k2, target: leader, number: 16}
  - {at: 11.441035s, client: 8, do: get-at, key: k1, target: deposed, number: 101}
  - {at: 11.453368s, client: 7, do: get, key: k1, number: 28}
  - {at: 11.461194s, client: 2, do: put-if-absent, key: k1, target: leader, number: 87}
  - {at: 11.477398s, client: 6, do: put, key: k2, target: leader, number: 18}
  - {at: 11.514663s, client: 4, do: txn, key: k1, number: 68}
  - {at: 11.609387s, client: 6, do: get, key: k1, number: 313}
  - {at: 11.686449s, client: 7, do: again, number: 410}
  - {at: 11.687302s, client: 3, do: get-at, key: k2, node: 3, number: 155}
  - {at: 11.688097s, client: 1, do: get-at, key: k1, target: deposed, number: 244}
  - {at: 11.71379s, client: 7, do: get, key: k1, number: 205}
  - {at: 11.714346s, client: 1, do: get-at, key: k1, target: leader, number: 228}
  - {at: 11.79928s, client: 4, do: put, key: k2, number: 158, keyed: true}
  - {at: 11.848033s, client: 1, do: get-at, key: k2, target: deposed, number: 134}
  - {at: 11.930729s, client: 7, do: put, key: k1, number: 13, keyed: true}
  - {at: 11.934399s, client: 5, do: again, number: 412}
  - {at: 11.959207s, client: 5, do: get, key: k2, number: 306}
  - {at: 11.977659s, client: 3, do: get-at, key: k2, target: leader, number: 33}
  - {at: 11.993429s, client: 1, do: get-at, key: k1, node: 2, number: 317}
  - {at: 12.004073s, client: 3, do: get-at, key: k2, target: leader, number: 378}
  - {at: 12.030783s, client: 2, do: get-at, key: k1, target: leader, number: 358}
  - {at: 12.050825s, client: 5, do: get, key: k2, number: 333}
  - {at: 12.066591s, client: 2, do: txn, key: k1, number: 74, keyed: true}
  - {at: 12.077337s, client: 4, do: get-at, key: k1, target: deposed, number: 350}
  - {at: 12.08376s, client: 2, do: delete-swap, key: k2, target: leader, number: 27}
  - {at: 12.121351s, client: 5, do: delete, key: k2, number: 274, keyed: true}
  - {at: 12.125994s, client: 5, do: put, key: k2, target: leader, number: 325}
  - {at: 12.131017s, client: 1, do: again, number: 414}
  - {at: 12.148603s, client: 3, do: txn, key: k2, number: 245}
  - {at: 12.167101s, client: 8, do: put, key: k2, target: leader, number: 344}
  - {at: 12.169403s, client: 5, do: put, key: k2, number: 381}
  - {at: 12.210908s, client: 3, do: get, key: k2, number: 107}
  - {at: 12.226749s, client: 6, do: get-at, key: k1, target: deposed, number: 339}
  - {at: 12.293024s, client: 3, do: clear, key: k2, target: leader, number: 240}
  - {at: 12.300805s, client: 6, do: get-at, key: k1, target: deposed, number: 89}
  - {at: 12.307586s, client: 1, do: get, key: k2, number: 281}
  - {at: 12.313013s, client: 1, do: put, key: k2, number: 61, keyed: true}
  - {at: 12.347931s, client: 6, do: txn, key: k1, target: leader, number: 137}
  - {at: 12.372281s, client: 3, do: get-at, key: k2, target: deposed, number: 286}
  - {at: 12.387692s, client: 7, do: get-at, key: k1, target: deposed, number: 60}
  - {at: 12.41325s, client: 1, do: clear, key: k2, number: 207, keyed: true}
  - {at: 12.421658s, client: 4, do: get, key: k2, number: 311}
  - {at: 12.43994s, client: 2, do: get-at, key: k1, target: deposed, number: 221}
  - {at: 12.464439s, client: 8, do: put-if-present, key: k2, target: leader, number: 269}
  - {at: 12.46531s, client: 8, do: put-if-present, key: k1, number: 131}
  - {at: 12.466779s, client: 3, do: put, key: k2, number: 95, keyed: true}
  - {at: 12.468501s, client: 5, do: again, number: 417}
  - {at: 12.492126s, client: 3, do: get-at, key: k1, target: deposed, number: 88}
  - {at: 12.504565s, client: 4, do: get, key: k1, number: 46}
  - {at: 12.591423s, client: 4, do: again, number: 411}
  - {at: 12.605073s, client: 2, do: get-at, key: k1, target: deposed, number: 12}
  - {at: 12.606651s, client: 4, do: get, key: k2, number: 295}
  - {at: 12.622512s, client: 1, do: again, number: 413}
  - {at: 12.637016s, client: 6, do: txn, key: k1, number: 71}
  - {at: 12.649911s, client: 4, do: get, key: k2, number: 135}
  - {at: 12.652242s, client: 8, do: again, number: 416}
  - {at: 12.709411s, client: 1, do: put-if-present, key: k1, target: leader, number: 248}
  - {at: 12.755862s, client: 8, do: again, number: 415}
  - {at: 12.758023s, client: 6, do: txn, key: k1, target: leader, number: 331}
  - {at: 12.836466s, client: 4, do: get-at, key: k1, target: deposed, number: 196}
  - {at: 12.906785s, client: 3, do: put-if-present, key: k1, target: leader, number: 22}
  - {at: 12.923639s, client: 8, do: txn, key: k1, number: 63, keyed: true}
  - {at: 12.949213s, client: 2, do: get-at, key: k2, node: 1, number: 25}
  - {at: 12.961663s, client: 2, do: put, key: k1, target: leader, number: 150}
  - {at: 13.017575s, client: 1, do: get-at, key: k1, target: leader, number: 297}
  - {at: 13.019211s, client: 7, do: get, key: k2, number: 139}
  - {at: 13.037457s, client: 2, do: get, key: k1, number: 125}
  - {at: 13.059085s, client: 6, do: get-at, key: k2, target: leader, number: 80}
  - {at: 13.116088s, client: 7, do: get-at, key: k1, target: deposed, number: 201}
  - {at: 13.133s, client: 6, do: get, key: k2, number: 218}
  - {at: 13.136892s, client: 8, do: get-at, key: k1, node: 4, number: 293}
  - {at: 13.13697s, client: 8, do: get, key: k1, number: 5}
  - {at: 13.139699s, client: 1, do: delete, key: k2, number: 104}
  - {at: 13.140219s, client: 6, do: put, key: k1, number: 330}
  - {at: 13.141136s, client: 3, do: put, key: k1, number: 64}
  - {at: 13.163897s, client: 2, do: put, key: k1, number: 301, keyed: true}
  - {at: 13.182461s, client: 6, do: delete-swap, key: k2, target: leader, number: 3}
  - {at: 13.209027s, client: 3, do: get-at, key: k1, node: 3, number: 332}
  - {at: 13.245845s, client: 1, do: delete, key: k2, target: leader, number: 204}
  - {at: 13.276844s, client: 3, do: put-if-present, key: k2, number: 225, keyed: true}
  - {at: 13.3109s, client: 7, do: get-at, key: k1, target: deposed, number: 94}
  - {at: 13.36153s, client: 2, do: put, key: k1, number: 314}
  - {at: 13.36513s, client: 1, do: put-if-absent, key: k2, target: leader, number: 210}
  - {at: 13.411202s, client: 2, do: delete, key: k2, target: leader, number: 103}
  - {at: 13.427894s, client: 2, do: get, key: k1, number: 188}
  - {at: 13.462938s, client: 4, do: delete-swap, key: k1, number: 120, keyed: true}
  - {at: 13.463207s, client: 8, do: again, number: 421}
  - {at: 13.525111s, client: 3, do: get, key: k1, number: 200}
  - {at: 13.57008s, client: 3, do: delete-swap, key: k2, target: leader, number: 149}
  - {at: 13.612191s, client: 6, do: put-if-present, key: k2, number: 146, keyed: true}
  - {at: 13.613078s, client: 5, do: get-at, key: k1, target: deposed, number: 35}
  - {at: 13.621291s, client: 7, do: put-if-present, key: k2, number: 42}
  - {at: 13.62137s, client: 2, do: again, number: 422}
  - {at: 13.655562s, client: 5, do: clear, key: k1, number: 115, keyed: true}
  - {at: 13.739062s, client: 2, do: get-at, key: k2, target: leader, number: 252}
  - {at: 13.740693s, client: 2, do: get, key: k2, number: 233}
  - {at: 13.769059s, client: 4, do: again, number: 420}
  - {at: 13.775672s, client: 6, do: put, key: k2, number: 276, keyed: true}
  - {at: 13.791106s, client: 6, do: get-at, key: k1, target: deposed, number: 37}
  - {at: 13.799365s, client: 4, do: again, number: 418}
  - {at: 13.804131s, client: 6, do: clear, key: k1, number: 229}
  - {at: 13.804316s, client: 8, do: clear, key: k2, target: leader, number: 40}
  - {at: 13.829925s, client: 3, do: txn, key: k2, target: leader, number: 362}
  - {at: 13.837488s, client: 5, do: txn, key: k1, number: 195}
  - {at: 13.874694s, client: 8, do: again, number: 423}
  - {at: 13.875332s, client: 3, do: txn, key: k1, target: leader, number: 96}
  - {at: 13.895333s, client: 2, do: get, key: k2, number: 310}
  - {at: 13.900234s, client: 1, do: again, number: 419}
  - {at: 13.955874s, client: 6, do: put-if-present, key: k2, target: leader, number: 202}
  - {at: 13.964467s, client: 1, do: put, key: k2, target: leader, number: 41}
  - {at: 13.992467s, client: 8, do: txn, key: k1, number: 76}
  - {at: 14.037128s, client: 1, do: delete, key: k1, target: leader, number: 266}
  - {at: 14.046397s, client: 1, do: put-if-absent, key: k1, target: leader, number: 152}
  - {at: 14.072056s, client: 3, do: put-if-present, key: k1, number: 85, keyed: true}
  - {at: 14.075474s, client: 1, do: get-at, key: k2, target: deposed, number: 138}
  - {at: 14.081832s, client: 1, do: again, number: 425}
  - {at: 14.109237s, client: 7, do: get-at, key: k2, target: leader, number: 192}
  - {at: 14.130659s, client: 5, do: get-at, key: k2, target: deposed, number: 224}
  - {at: 14.216199s, client: 3, do: get-at, key: k2, target: deposed, number: 110}
  - {at: 14.279511s, client: 5, do: delete-swap, key: k1, number: 247, keyed: true}
  - {at: 14.305611s, client: 2, do: get-at, key: k2, target: deposed, number: 69}
  - {at: 14.327275s, client: 5, do: get, key: k1, number: 24}
  - {at: 14.345981s, client: 5, do: txn, key: k1, number: 117, keyed: true}
  - {at: 14.347756s, client: 4, do: again, number: 427}
  - {at: 14.423037s, client: 6, do: txn, key: k2, target: leader, number: 258}
  - {at: 14.438527s, client: 7, do: get-at, key: k2, target: deposed, number: 343}
  - {at: 14.447078s, client: 2, do: delete, key: k1, target: leader, number: 254}
  - {at: 14.48967s, client: 4, do: delete-swap, key: k1, number: 93, keyed: true}
  - {at: 14.490555s, client: 2, do: get, key: k1, number: 206}
  - {at: 14.493839s, client: 3, do: again, number: 428}
  - {at: 14.530994s, client: 7, do: get-at, key: k2, target: deposed, number: 393}
  - {at: 14.554846s, client: 6, do: put-if-present, key: k1, target: leader, number: 319}
  - {at: 14.578026s, client: 5, do: again, number: 424}
  - {at: 14.595755s, client: 2, do: get-at, key: k2, target: leader, number: 108}
  - {at: 14.618435s, client: 5, do: get-at, key: k2, node: 4, number: 292}
  - {at: 14.82893s, client: 4, do: get-at, key: k1, target: leader, number: 157}
  - {at: 14.83225s, client: 4, do: get-at, key: k2, target: leader, number: 277}
  - {at: 14.967604s, client: 6, do: put, key: k2, target: leader, number: 242}
  - {at: 15.033991s, client: 2, do: put-if-present, key: k1, target: leader, number: 168}
  - {at: 15.047206s, client: 6, do: get-at, key: k1, target: deposed, number: 361}
  - {at: 15.190039s, client: 5, do: again, number: 426}
  - {at: 15.279236s, client: 6, do: put-if-present, key: k1, number: 65}
  - {at: 15.341519s, client: 8, do: clear, key: k1, target: leader, number: 377}
  - {at: 15.409067s, client: 3, do: put, key: k2, number: 215}
  - {at: 15.487315s, client: 5, do: delete-swap, key: k2, number: 309}
  - {at: 15.741143s, client: 8, do: get, key: k1, number: 345}
  - {at: 17.244746s, client: 3, do: txn, key: k2, number: 182, keyed: true}
  - {at: 17.249004s, client: 3, do: put-if-present, key: k2, number: 336}
  - {at: 17.889087s, client: 6, do: again, number: 429}
  - {at: 19.514025s, client: 3, do: put, key: k2, number: 318}
  - {at: 19.846881s, client: 3, do: delete, key: k1, number: 356}
  - {at: 21.941377s, client: 3, do: get, key: k2, number: 400}
  - {at: 21.941439s, client: 5, do: delete, key: k1, number: 20}
  - {at: 21.944999s, client: 3, do: txn, key: k1, number: 10, keyed: true}
  - {at: 22.046041s, client: 7, do: again, number: 430}
  - {at: 22.37342s, client: 8, do: delete, key: k2, number: 164}
  - {at: 22.374046s, client: 2, do: txn, key: k2, number: 183, keyed: true}
  - {at: 22.375117s, client: 6, do: put-if-present, key: k1, number: 75, keyed: true}
  - {at: 23.198471s, client: 3, do: again, number: 431}
  - {at: 23.202607s, client: 1, do: again, number: 432}
  - {at: 24.749671s, client: 6, do: put, key: k1, number: 282, keyed: true}
  - {at: 25.647041s, client: 5, do: again, number: 433}
  - {at: 26.328868s, client: 5, do: get-at, key: k2, node: 3, number: 246}
  - {at: 27.539134s, client: 4, do: get-at, key: k2, node: 2, number: 56}
  - {at: 27.540031s, client: 1, do: get-at, key: k1, node: 3, number: 315}
  - {at: 27.54095s, client: 6, do: get, key: k1, number: 365}
  - {at: 27.542161s, client: 5, do: get, key: k1, number: 394}
  - {at: 30.022508s, client: 6, do: get-at, key: k2, node: 1, number: 81}
  - {at: 30.024976s, client: 5, do: get, key: k1, number: 58}
  - {at: 30.155959s, client: 2, do: put-if-present, key: k2, number: 169, keyed: true}
  - {at: 30.158205s, client: 7, do: again, number: 434}
  - {at: 30.379641s, client: 8, do: get, key: k2, number: 236}
  - {at: 30.812295s, client: 3, do: delete, key: k1, number: 263}
  - {at: 30.994801s, client: 5, do: put, key: k1, number: 2}
  - {at: 31.638142s, client: 5, do: get, key: k1, number: 29}
  - {at: 32.780777s, client: 2, do: delete, key: k1, number: 280}
  - {at: 32.783865s, client: 5, do: put-if-present, key: k2, number: 23}
  - {at: 32.786829s, client: 2, do: txn, key: k2, number: 77, keyed: true}
  - {at: 32.789912s, client: 3, do: get-at, key: k1, node: 4, number: 90}
  - {at: 33.051544s, client: 7, do: again, number: 435}
  - {at: 33.56881s, client: 1, do: delete, key: k1, number: 387}
