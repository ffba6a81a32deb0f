# With the bug vote-for-shorter-log-of-term of sim/bugs (a vote is given to a candidate whose log ends in the same term and is shorter)
# this run fails the check "vote".
version: 1
seed: 154
profile: standard
nodes: 5
spares: 1
safety: 41.586s
liveness: 66.55s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 20
  entry_commands: 1
  inflight: 1
  apply_bytes: 300
  appends_inflight: 2
  uncommitted_bytes: 5000
  maintain_steps: 4
  snapshot_entries: 50
  tail_entries: 1
  segment_bytes: 16384
  sessions_max: 3
network:
  latency_min: 500us
  latency_max: 5ms
  duplicate_ppm: 20000
  ordered: true
disk:
  sync_min: 100us
  sync_max: 10ms
clients:
  count: 8
  pipeline: 2
  sessions: true
  attempt: 2s
  deadline: 2s
  padding_every: 2
faults:
  - {at: 1.333391s, for: 2.298024s, do: storm, node: "1", period: 275.646ms}
  - {at: 1.345799s, for: 1.295033s, do: deaf, node: "2"}
  - {at: 1.671731s, for: 3.793855s, do: crash, node: leader}
  - {at: 2.398764s, for: 4.415768s, do: deaf, node: rising, peer: "1"}
  - {at: 3.455837s, for: 509.118ms, do: deaf, node: leader, peer: "3"}
  - {at: 3.650605s, for: 3.616717s, do: crash, node: "4"}
  - {at: 8.283667s, for: 552.943ms, do: client-dies, client: 2}
  - {at: 9.074397s, for: 2.869844s, do: one-way, node: leader}
  - {at: 12.358425s, for: 49.539ms, do: storm, node: leader, period: 879.716ms}
  - {at: 13.40472s, for: 4.956s, do: lose, message: MsgPreVote, ppm: 1000000}
  - {at: 13.486375s, for: 1.6821s, do: crash, node: leader}
  - {at: 17.47993s, when: logs-change, for: 908.621ms, do: isolate, node: itself}
  - {at: 17.600888s, for: 865.297ms, do: deaf, node: "3"}
  - {at: 20.629389s, when: applies-change, for: 2.651157s, do: isolate, node: itself}
  - {at: 21.326447s, for: 8.335083s, do: lose, node: "4", message: MsgTimeoutNow, ppm: 1000000}
  - {at: 21.484241s, when: logs-change, for: 1.703641s, do: pause, node: itself}
  - {at: 21.747735s, for: 97.777ms, do: deaf, node: leader}
  - {at: 24.283701s, for: 48.279ms, do: storm, node: leader, period: 196.53ms}
  - {at: 24.355287s, for: 242.705ms, do: crash, node: leader}
  - {at: 27.041619s, for: 755.453ms, do: storm, node: leader, period: 812.495ms}
  - {at: 33.348098s, for: 1.548713s, do: crash, node: rising}
operations:
  - {at: 2.063659s, client: 6, do: delete, key: k2, number: 127}
  - {at: 2.330005s, client: 1, do: get, key: k4, number: 255}
  - {at: 2.330298s, client: 2, do: get, key: k4, number: 164}
  - {at: 2.331812s, client: 7, do: delete-swap, key: k1, number: 377}
  - {at: 2.335139s, client: 8, do: get, key: k5, number: 104}
  - {at: 2.335855s, client: 8, do: put, key: k2, number: 196}
  - {at: 2.337715s, client: 7, do: get, key: k1, number: 91}
  - {at: 2.338467s, client: 5, do: get-at, key: k8, node: 1, number: 95}
  - {at: 5.637203s, client: 2, do: put, key: k5, number: 72}
  - {at: 5.810037s, client: 3, do: put, key: k6, number: 344}
  - {at: 8.22408s, client: 4, do: put, key: k1, number: 71}
  - {at: 9.213522s, client: 6, do: delete, key: k1, number: 330}
  - {at: 10.55046s, client: 6, do: get, key: k8, number: 296}
  - {at: 10.551331s, client: 6, do: delete, key: k4, number: 271}
  - {at: 10.552708s, client: 5, do: put, key: k6, number: 300}
  - {at: 10.556376s, client: 8, do: get, key: k7, number: 321}
  - {at: 10.55744s, client: 8, do: delete, key: k3, number: 85}
  - {at: 10.558721s, client: 7, do: delete, key: k6, number: 287}
  - {at: 11.566178s, client: 7, do: delete-swap, key: k7, number: 263}
  - {at: 11.567975s, client: 6, do: get, key: k4, number: 270}
  - {at: 11.570553s, client: 6, do: delete-swap, key: k1, number: 7}
  - {at: 11.571582s, client: 5, do: get, key: k7, number: 262}
  - {at: 11.5727s, client: 6, do: put-if-present, key: k6, number: 294}
  - {at: 11.572888s, client: 1, do: delete, key: k5, number: 77}
  - {at: 11.749269s, client: 4, do: get-at, key: k1, node: 5, number: 111}
  - {at: 12.251364s, client: 7, do: delete, key: k7, number: 3}
  - {at: 12.766559s, client: 2, do: add, node: 6, number: 433}
  - {at: 15.383111s, client: 6, do: promote, node: 6, number: 434}
  - {at: 15.777441s, client: 7, do: put, key: k5, number: 233}
  - {at: 15.811836s, client: 2, do: get, key: k7, number: 107}
  - {at: 15.979591s, client: 3, do: get-at, key: k3, target: leader, number: 335}
  - {at: 16.128086s, client: 8, do: get-at, key: k2, node: 5, number: 33}
  - {at: 16.13165s, client: 4, do: get-at, key: k3, target: deposed, number: 69}
  - {at: 16.16394s, client: 2, do: get, key: k8, number: 10}
  - {at: 16.174575s, client: 2, do: put, key: k8, target: leader, number: 389}
  - {at: 16.192409s, client: 3, do: get-at, key: k5, node: 1, number: 75}
  - {at: 16.37266s, client: 2, do: get-at, key: k4, node: 6, number: 367}
  - {at: 16.376537s, client: 7, do: delete-swap, key: k6, number: 190}
  - {at: 16.492813s, client: 4, do: promote, node: 6, number: 439}
  - {at: 16.563165s, client: 8, do: add, node: 6, number: 410}
  - {at: 16.58043s, client: 4, do: delete-swap, key: k2, number: 123}
  - {at: 16.59384s, client: 1, do: promote, node: 6, number: 438}
  - {at: 16.598603s, client: 5, do: get-at, key: k4, target: deposed, number: 100}
  - {at: 16.69999s, client: 6, do: get-at, key: k6, target: deposed, number: 251}
  - {at: 16.924715s, client: 5, do: delete, key: k8, number: 390}
  - {at: 17.187434s, client: 7, do: get-at, key: k1, target: deposed, number: 130}
  - {at: 17.314146s, client: 2, do: get-at, key: k8, node: 1, number: 102}
  - {at: 17.444163s, client: 7, do: transfer, node: 5, number: 407}
  - {at: 17.459803s, client: 6, do: put, key: k5, number: 124}
  - {at: 17.556026s, client: 8, do: put, key: k6, number: 222}
  - {at: 17.617242s, client: 1, do: delete, key: k8, target: leader, number: 273}
  - {at: 17.634333s, client: 4, do: get-at, key: k7, target: leader, number: 37}
  - {at: 17.735761s, client: 5, do: get-at, key: k8, target: leader, number: 193}
  - {at: 17.848333s, client: 6, do: delete, key: k7, number: 88}
  - {at: 17.890827s, client: 5, do: delete, key: k8, number: 238}
  - {at: 17.92283s, client: 6, do: get, key: k7, number: 257}
  - {at: 17.936512s, client: 6, do: transfer, node: 3, number: 406}
  - {at: 17.978669s, client: 6, do: promote, node: 6, number: 436}
  - {at: 18.101961s, client: 5, do: get-at, key: k1, target: leader, number: 118}
  - {at: 18.113213s, client: 5, do: get, key: k6, number: 170}
  - {at: 18.196818s, client: 3, do: put, key: k3, target: leader, number: 264}
  - {at: 18.226325s, client: 8, do: get, key: k3, number: 308}
  - {at: 18.273711s, client: 1, do: delete-swap, key: k8, number: 342}
  - {at: 18.284285s, client: 7, do: put, key: k5, number: 261}
  - {at: 18.340452s, client: 7, do: delete, key: k2, target: leader, number: 141}
  - {at: 18.386359s, client: 7, do: get-at, key: k2, target: deposed, number: 4}
  - {at: 18.539731s, client: 3, do: get-at, key: k1, target: deposed, number: 151}
  - {at: 18.568487s, client: 5, do: remove, node: 2, number: 437}
  - {at: 18.701996s, client: 2, do: promote, node: 6, number: 435}
  - {at: 18.741702s, client: 6, do: delete, key: k2, target: leader, number: 327}
  - {at: 18.831699s, client: 5, do: put-if-present, key: k7, target: leader, number: 307}
  - {at: 18.868768s, client: 8, do: get-at, key: k2, target: deposed, number: 126}
  - {at: 18.878295s, client: 2, do: get, key: k7, number: 276}
  - {at: 18.965653s, client: 8, do: put, key: k6, number: 282}
  - {at: 19.068135s, client: 4, do: remove, node: 2, number: 415}
  - {at: 19.285531s, client: 2, do: remove, node: 2, number: 413}
  - {at: 19.43772s, client: 4, do: get-at, key: k3, target: leader, number: 39}
  - {at: 19.483727s, client: 2, do: get, key: k6, number: 150}
  - {at: 19.508451s, client: 5, do: delete, key: k2, target: leader, number: 155}
  - {at: 19.572652s, client: 7, do: put-if-present, key: k1, target: leader, number: 338}
  - {at: 19.665569s, client: 1, do: promote, node: 6, number: 418}
  - {at: 19.735588s, client: 8, do: get, key: k8, number: 11}
  - {at: 19.742405s, client: 3, do: get-at, key: k3, target: deposed, number: 188}
  - {at: 19.823122s, client: 6, do: put, key: k5, target: leader, number: 277}
  - {at: 19.835032s, client: 8, do: delete, key: k5, number: 320}
  - {at: 19.844729s, client: 3, do: delete-swap, key: k7, number: 184}
  - {at: 19.871787s, client: 7, do: get-at, key: k4, target: deposed, number: 120}
  - {at: 19.87625s, client: 5, do: put, key: k1, target: leader, number: 182}
  - {at: 19.908323s, client: 8, do: delete, key: k5, number: 60}
  - {at: 20.021839s, client: 8, do: promote, node: 6, number: 412}
  - {at: 20.087318s, client: 7, do: get, key: k4, number: 40}
  - {at: 20.24105s, client: 8, do: get-at, key: k3, target: leader, number: 239}
  - {at: 20.290436s, client: 5, do: remove, node: 2, number: 416}
  - {at: 20.484867s, client: 1, do: delete, key: k1, number: 358}
  - {at: 20.505612s, client: 4, do: get-at, key: k3, node: 3, number: 288}
  - {at: 20.513369s, client: 1, do: get-at, key: k5, target: deposed, number: 391}
  - {at: 20.54929s, client: 4, do: get-at, key: k4, node: 5, number: 116}
  - {at: 20.565457s, client: 8, do: get-at, key: k5, target: deposed, number: 133}
  - {at: 20.598395s, client: 1, do: get-at, key: k3, target: deposed, number: 286}
  - {at: 20.62975s, client: 1, do: put, key: k6, target: leader, number: 357}
  - {at: 20.647507s, client: 1, do: put, key: k7, number: 268}
  - {at: 20.680473s, client: 8, do: get-at, key: k1, target: deposed, number: 244}
  - {at: 20.756327s, client: 8, do: put, key: k4, target: leader, number: 106}
  - {at: 20.770648s, client: 7, do: put-if-present, key: k7, number: 325}
  - {at: 20.984105s, client: 5, do: delete, key: k5, target: leader, number: 94}
  - {at: 21.137498s, client: 4, do: get-at, key: k3, target: leader, number: 355}
  - {at: 21.187254s, client: 5, do: get-at, key: k8, target: deposed, number: 172}
  - {at: 21.212323s, client: 1, do: get-at, key: k1, target: deposed, number: 231}
  - {at: 21.293598s, client: 6, do: get-at, key: k3, target: deposed, number: 246}
  - {at: 21.40219s, client: 3, do: get-at, key: k5, target: leader, number: 324}
  - {at: 21.445988s, client: 1, do: get-at, key: k7, target: deposed, number: 25}
  - {at: 21.484775s, client: 1, do: get-at, key: k2, target: leader, number: 35}
  - {at: 21.501484s, client: 6, do: put, key: k3, target: leader, number: 354}
  - {at: 21.528694s, client: 6, do: get, key: k8, number: 382}
  - {at: 21.726681s, client: 1, do: put, key: k7, number: 312}
  - {at: 21.756141s, client: 1, do: remove, node: 1, number: 411}
  - {at: 21.880142s, client: 7, do: put, key: k2, target: leader, number: 206}
  - {at: 22.335276s, client: 6, do: get-at, key: k5, target: deposed, number: 223}
  - {at: 22.40001s, client: 7, do: delete, key: k3, target: leader, number: 136}
  - {at: 22.596987s, client: 8, do: get-at, key: k1, target: deposed, number: 6}
  - {at: 22.726206s, client: 7, do: add, node: 6, number: 427}
  - {at: 22.80198s, client: 5, do: get-at, key: k5, target: deposed, number: 345}
  - {at: 22.887387s, client: 1, do: put, key: k2, number: 51}
  - {at: 22.899488s, client: 1, do: delete, key: k3, number: 281}
  - {at: 22.967585s, client: 5, do: promote, node: 6, number: 414}
  - {at: 22.986344s, client: 6, do: get, key: k3, number: 59}
  - {at: 23.034s, client: 4, do: get-at, key: k6, node: 4, number: 298}
  - {at: 23.038034s, client: 5, do: get-at, key: k1, target: deposed, number: 87}
  - {at: 23.068693s, client: 7, do: get-at, key: k8, target: leader, number: 82}
  - {at: 23.145305s, client: 5, do: delete, key: k6, number: 66}
  - {at: 23.236635s, client: 4, do: remove, node: 6, number: 417}
  - {at: 23.33967s, client: 7, do: get-at, key: k4, target: deposed, number: 36}
  - {at: 23.425975s, client: 2, do: get-at, key: k7, node: 6, number: 194}
  - {at: 23.437567s, client: 5, do: get-at, key: k4, target: leader, number: 395}
  - {at: 24.518654s, client: 1, do: put, key: k5, number: 259}
  - {at: 25.282604s, client: 3, do: get, key: k3, number: 14}
  - {at: 25.47117s, client: 7, do: remove, node: 4, number: 432}
  - {at: 25.492508s, client: 2, do: promote, node: 6, number: 431}
  - {at: 25.780669s, client: 3, do: get-at, key: k1, target: leader, number: 125}
  - {at: 25.855119s, client: 6, do: delete, key: k1, number: 318}
  - {at: 25.895486s, client: 4, do: get, key: k4, number: 198}
  - {at: 25.917237s, client: 1, do: get-at, key: k7, target: leader, number: 65}
  - {at: 25.943305s, client: 2, do: get-at, key: k3, target: deposed, number: 258}
  - {at: 26.137187s, client: 6, do: put, key: k4, number: 181}
  - {at: 26.141186s, client: 5, do: get-at, key: k2, target: leader, number: 339}
  - {at: 26.148086s, client: 3, do: get, key: k8, number: 93}
  - {at: 26.428294s, client: 6, do: get-at, key: k2, target: deposed, number: 119}
  - {at: 26.660913s, client: 2, do: get-at, key: k2, node: 1, number: 230}
  - {at: 26.732613s, client: 6, do: get-at, key: k3, node: 1, number: 218}
  - {at: 26.788415s, client: 1, do: get-at, key: k1, target: leader, number: 348}
  - {at: 27.377114s, client: 6, do: put-if-present, key: k7, target: leader, number: 115}
  - {at: 27.444753s, client: 5, do: get, key: k8, number: 336}
  - {at: 27.738012s, client: 3, do: put, key: k2, number: 84}
  - {at: 27.746131s, client: 8, do: get, key: k6, number: 16}
  - {at: 29.486367s, client: 5, do: get-at, key: k7, node: 6, number: 64}
  - {at: 29.585692s, client: 4, do: get-at, key: k2, target: deposed, number: 237}
  - {at: 29.611518s, client: 7, do: put, key: k3, number: 137}
  - {at: 30.209286s, client: 7, do: add, node: 6, number: 401}
  - {at: 30.477604s, client: 7, do: promote, node: 6, number: 402}
  - {at: 31.575298s, client: 2, do: transfer, node: 4, number: 405}
  - {at: 32.225002s, client: 1, do: put, key: k1, number: 53}
  - {at: 34.450218s, client: 6, do: get, key: k8, number: 145}
  - {at: 36.553202s, client: 4, do: get, key: k8, number: 201}
  - {at: 38.204176s, client: 1, do: promote, node: 6, number: 403}
  - {at: 38.750601s, client: 7, do: transfer, number: 409}
  - {at: 39.110696s, client: 5, do: get-at, key: k3, node: 6, number: 322}
  - {at: 39.115872s, client: 6, do: delete-swap, key: k6, number: 178}
  - {at: 40.86253s, client: 6, do: transfer, node: 5, number: 408}
