# With the bug received-snapshot-not-held of sim/bugs (newer snapshots drive the file of one out whose mark is about to be written)
# this life fails the check "panic".
version: 1
seed: 134
profile: standard
nodes: 5
spares: 2
safety: 59.615s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 100
  entry_bytes: 200
  entry_commands: 3
  message_bytes: 300
  inflight: 8
  appends_inflight: 2
  snapshot_entries: 20
  tail_entries: 1
  segment_bytes: 1024
  sessions_max: 3
network:
  latency_min: 500us
  latency_max: 5ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 2ms
clients:
  count: 8
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 10s
faults:
  - {at: 25.585398s, for: 681.426ms, do: lose, peer: "5", ppm: 300000}
  - {at: 32.21576s, for: 635.099ms, do: crash, node: rising}
  - {at: 35.520255s, for: 6.708586s, do: short-write, node: leader, nth: 3}
  - {at: 38.257578s, for: 193.533ms, do: stop, node: leader}
  - {at: 48.878381s, for: 4.348012s, do: pause, node: any}
  - {at: 52.515423s, for: 570.977ms, do: isolate, node: "5"}
  - {at: 53.964792s, for: 9.654856s, do: disk-slow, node: leader, latency: 864.603ms}
  - {at: 56.534499s, for: 6.474404s, do: short-write, node: leader, nth: 1}
operations:
  - {at: 30.082357s, client: 3, do: put, key: k2, number: 296}
  - {at: 30.085107s, client: 8, do: swap, key: k4, number: 383}
  - {at: 30.152462s, client: 1, do: get, key: k2, number: 55}
  - {at: 30.209392s, client: 5, do: delete-swap, key: k2, number: 166}
  - {at: 30.717133s, client: 4, do: swap, key: k4, number: 259}
  - {at: 31.10629s, client: 1, do: put, key: k4, number: 79}
  - {at: 31.138882s, client: 6, do: delete-swap, key: k2, number: 83}
  - {at: 33.334693s, client: 1, do: put-if-present, key: k3, number: 64}
  - {at: 33.3527s, client: 8, do: put, key: k2, number: 190}
  - {at: 33.443357s, client: 4, do: swap, key: k3, number: 204}
  - {at: 33.453193s, client: 4, do: put, key: k2, number: 364}
  - {at: 33.631843s, client: 6, do: put, key: k2, number: 167}
  - {at: 33.660546s, client: 4, do: put, key: k4, number: 122}
  - {at: 33.690208s, client: 7, do: get, key: k4, number: 317}
  - {at: 33.698592s, client: 4, do: put, key: k3, number: 82}
  - {at: 33.710702s, client: 1, do: put-if-absent, key: k1, number: 347}
  - {at: 33.731379s, client: 1, do: put-if-present, key: k2, number: 335}
  - {at: 34.346809s, client: 7, do: delete-swap, key: k3, number: 45}
  - {at: 34.366476s, client: 1, do: get-at, key: k3, node: 1, number: 269}
  - {at: 34.367963s, client: 7, do: put, key: k1, number: 326}
  - {at: 34.405223s, client: 7, do: put-if-present, key: k3, number: 106}
  - {at: 34.490232s, client: 1, do: swap, key: k2, number: 223}
  - {at: 34.524944s, client: 5, do: put, key: k2, number: 153}
  - {at: 34.552693s, client: 3, do: get-at, key: k1, node: 2, number: 184}
  - {at: 34.633475s, client: 1, do: put, key: k1, number: 151}
  - {at: 34.635274s, client: 8, do: put, key: k4, number: 381}
  - {at: 34.746497s, client: 7, do: get-at, key: k2, node: 4, number: 103}
  - {at: 34.79595s, client: 7, do: get, key: k3, number: 353}
  - {at: 34.819646s, client: 3, do: delete-swap, key: k4, number: 27}
  - {at: 34.845205s, client: 6, do: swap, key: k4, number: 124}
  - {at: 34.895179s, client: 3, do: put-if-present, key: k3, number: 170}
  - {at: 34.933783s, client: 1, do: put, key: k1, number: 357}
  - {at: 34.937582s, client: 1, do: get-at, key: k4, node: 7, number: 78}
  - {at: 34.995926s, client: 5, do: put, key: k2, number: 75}
  - {at: 35.00143s, client: 6, do: put, key: k1, number: 240}
  - {at: 35.076092s, client: 2, do: delete-swap, key: k1, number: 201}
  - {at: 35.095619s, client: 6, do: delete-swap, key: k3, number: 181}
  - {at: 35.09788s, client: 8, do: get, key: k2, number: 96}
  - {at: 35.128763s, client: 6, do: swap, key: k2, number: 67}
  - {at: 35.161022s, client: 2, do: put-if-present, key: k1, number: 368}
  - {at: 35.179543s, client: 3, do: put, key: k2, number: 187}
  - {at: 35.800753s, client: 6, do: put, key: k3, number: 117}
  - {at: 35.927194s, client: 5, do: delete-swap, key: k4, number: 176}
  - {at: 36.015074s, client: 7, do: get, key: k4, number: 358}
  - {at: 36.04719s, client: 3, do: get, key: k3, number: 302}
  - {at: 36.051864s, client: 5, do: put-if-absent, key: k2, number: 337}
  - {at: 36.083015s, client: 2, do: delete-swap, key: k3, number: 271}
  - {at: 36.094405s, client: 4, do: put, key: k3, number: 2}
  - {at: 36.108643s, client: 8, do: put, key: k3, number: 3}
  - {at: 36.151323s, client: 5, do: put, key: k4, number: 25}
  - {at: 36.181197s, client: 5, do: swap, key: k1, number: 232}
  - {at: 36.182584s, client: 5, do: get-at, key: k4, node: 7, number: 39}
  - {at: 36.210126s, client: 3, do: put, key: k1, number: 376}
  - {at: 36.270547s, client: 8, do: put-if-absent, key: k4, number: 62}
  - {at: 36.358397s, client: 7, do: delete-swap, key: k2, number: 375}
  - {at: 36.767103s, client: 1, do: swap, key: k1, number: 173}
  - {at: 37.533649s, client: 6, do: delete-swap, key: k1, number: 19}
  - {at: 37.563909s, client: 2, do: get-at, key: k2, node: 3, number: 311}
  - {at: 37.582819s, client: 1, do: swap, key: k1, number: 111}
  - {at: 37.601342s, client: 7, do: delete-swap, key: k2, number: 197}
  - {at: 37.604071s, client: 2, do: get-at, key: k4, node: 2, number: 333}
  - {at: 37.686632s, client: 6, do: get-at, key: k2, node: 3, number: 183}
  - {at: 37.68812s, client: 1, do: put, key: k2, number: 394}
  - {at: 37.707585s, client: 7, do: put, key: k3, number: 17}
  - {at: 37.709605s, client: 6, do: put-if-present, key: k3, number: 354}
  - {at: 37.719822s, client: 2, do: delete-swap, key: k2, number: 267}
  - {at: 37.806177s, client: 8, do: get-at, key: k3, node: 4, number: 389}
  - {at: 37.827313s, client: 2, do: put-if-absent, key: k4, number: 52}
  - {at: 37.857198s, client: 2, do: get-at, key: k3, node: 3, number: 116}
  - {at: 37.878718s, client: 3, do: put, key: k2, number: 77}
  - {at: 37.91849s, client: 8, do: delete-swap, key: k1, number: 399}
  - {at: 37.986508s, client: 4, do: put, key: k3, number: 325}
  - {at: 38.01933s, client: 3, do: get-at, key: k3, node: 4, number: 215}
  - {at: 38.08551s, client: 7, do: swap, key: k3, number: 194}
  - {at: 38.1117s, client: 7, do: put, key: k1, number: 186}
  - {at: 38.120232s, client: 5, do: get, key: k4, number: 76}
  - {at: 38.132687s, client: 4, do: get-at, key: k4, node: 7, number: 180}
  - {at: 38.32716s, client: 6, do: get, key: k1, number: 384}
  - {at: 38.472178s, client: 3, do: delete-swap, key: k2, number: 310}
  - {at: 38.493971s, client: 7, do: put-if-present, key: k2, number: 377}
  - {at: 38.52841s, client: 5, do: delete-swap, key: k3, number: 398}
  - {at: 38.595288s, client: 8, do: put, key: k2, number: 396}
  - {at: 38.695557s, client: 2, do: get-at, key: k1, node: 2, number: 192}
  - {at: 38.736952s, client: 5, do: put-if-present, key: k4, number: 81}
  - {at: 38.746405s, client: 2, do: get, key: k4, number: 164}
  - {at: 38.974289s, client: 8, do: put-if-present, key: k2, number: 298}
  - {at: 39.176195s, client: 3, do: put, key: k1, number: 134}
  - {at: 39.282382s, client: 3, do: put-if-absent, key: k3, number: 289}
  - {at: 39.324817s, client: 2, do: put-if-present, key: k2, number: 343}
  - {at: 39.378728s, client: 5, do: delete-swap, key: k3, number: 263}
  - {at: 39.422498s, client: 2, do: delete-swap, key: k1, number: 323}
  - {at: 39.434931s, client: 3, do: put, key: k2, number: 42}
  - {at: 39.439909s, client: 4, do: get-at, key: k3, node: 6, number: 203}
  - {at: 39.446854s, client: 2, do: put, key: k2, number: 257}
  - {at: 39.457642s, client: 7, do: put, key: k3, number: 279}
  - {at: 39.463557s, client: 6, do: put, key: k2, number: 8}
  - {at: 39.465161s, client: 8, do: delete-swap, key: k4, number: 138}
  - {at: 39.47999s, client: 8, do: put-if-absent, key: k4, number: 54}
  - {at: 39.488979s, client: 2, do: swap, key: k1, number: 264}
  - {at: 39.56893s, client: 5, do: put, key: k2, number: 322}
  - {at: 39.592581s, client: 3, do: swap, key: k1, number: 100}
  - {at: 39.595027s, client: 2, do: get, key: k2, number: 324}
  - {at: 39.639893s, client: 1, do: get, key: k2, number: 171}
  - {at: 39.662276s, client: 6, do: delete-swap, key: k2, number: 38}
  - {at: 39.667991s, client: 6, do: put-if-absent, key: k2, number: 256}
  - {at: 39.669693s, client: 3, do: put, key: k4, number: 163}
  - {at: 39.673467s, client: 1, do: get, key: k3, number: 328}
  - {at: 39.683626s, client: 4, do: put, key: k1, number: 14}
  - {at: 39.700826s, client: 8, do: put, key: k1, number: 304}
  - {at: 39.748695s, client: 7, do: delete-swap, key: k2, number: 172}
  - {at: 40.344195s, client: 8, do: get-at, key: k4, node: 5, number: 236}
  - {at: 41.304913s, client: 2, do: get, key: k1, number: 388}
  - {at: 41.312769s, client: 5, do: delete-swap, key: k1, number: 237}
  - {at: 41.539219s, client: 1, do: swap, key: k1, number: 361}
  - {at: 41.545511s, client: 4, do: put, key: k3, number: 211}
  - {at: 42.027263s, client: 6, do: delete-swap, key: k2, number: 397}
  - {at: 42.030245s, client: 7, do: get, key: k3, number: 20}
  - {at: 42.492552s, client: 5, do: delete-swap, key: k4, number: 147}
  - {at: 43.641938s, client: 7, do: delete-swap, key: k1, number: 219}
  - {at: 43.896873s, client: 4, do: put, key: k1, number: 265}
  - {at: 43.989239s, client: 3, do: swap, key: k2, number: 9}
  - {at: 44.000524s, client: 7, do: delete-swap, key: k4, number: 244}
  - {at: 44.00633s, client: 7, do: put, key: k3, number: 69}
  - {at: 44.091041s, client: 3, do: get-at, key: k3, node: 1, number: 235}
  - {at: 44.097594s, client: 5, do: delete-swap, key: k2, number: 229}
  - {at: 44.099833s, client: 2, do: put, key: k2, number: 32}
  - {at: 44.184762s, client: 7, do: swap, key: k4, number: 246}
  - {at: 44.217227s, client: 8, do: get, key: k1, number: 105}
  - {at: 44.218372s, client: 4, do: put, key: k2, number: 209}
  - {at: 44.858336s, client: 2, do: get, key: k2, number: 48}
  - {at: 45.676927s, client: 1, do: swap, key: k4, number: 53}
  - {at: 45.7139s, client: 8, do: put, key: k1, number: 60}
  - {at: 45.762775s, client: 7, do: swap, key: k2, number: 63}
  - {at: 46.362172s, client: 1, do: delete-swap, key: k2, number: 133}
  - {at: 46.38292s, client: 2, do: get-at, key: k1, node: 4, number: 282}
  - {at: 46.661166s, client: 7, do: get-at, key: k4, node: 3, number: 189}
  - {at: 47.082455s, client: 4, do: delete-swap, key: k3, number: 101}
  - {at: 47.564876s, client: 5, do: put-if-present, key: k4, number: 70}
  - {at: 47.655166s, client: 5, do: put, key: k2, number: 139}
  - {at: 47.684462s, client: 5, do: delete-swap, key: k3, number: 254}
  - {at: 47.721487s, client: 2, do: get, key: k1, number: 195}
  - {at: 47.791926s, client: 5, do: put, key: k4, number: 346}
  - {at: 47.802212s, client: 1, do: get, key: k2, number: 253}
  - {at: 47.859193s, client: 1, do: put, key: k1, number: 174}
  - {at: 47.868012s, client: 4, do: delete-swap, key: k1, number: 89}
  - {at: 47.943147s, client: 6, do: get-at, key: k1, node: 7, number: 68}
  - {at: 47.977636s, client: 6, do: put, key: k3, number: 367}
  - {at: 48.743991s, client: 6, do: get-at, key: k3, node: 6, number: 334}
  - {at: 49.152077s, client: 2, do: swap, key: k3, number: 162}
  - {at: 49.153411s, client: 1, do: swap, key: k1, number: 208}
  - {at: 50.750369s, client: 3, do: put, key: k1, number: 221}
  - {at: 50.812635s, client: 7, do: put-if-present, key: k3, number: 26}
  - {at: 50.970513s, client: 4, do: put, key: k3, number: 312}
  - {at: 50.986907s, client: 2, do: put, key: k3, number: 363}
  - {at: 51.042515s, client: 6, do: get-at, key: k1, node: 2, number: 225}
  - {at: 51.06529s, client: 8, do: get-at, key: k3, node: 5, number: 114}
  - {at: 51.071214s, client: 7, do: put, key: k3, number: 142}
  - {at: 51.165383s, client: 2, do: get-at, key: k4, node: 7, number: 299}
  - {at: 51.692599s, client: 3, do: get, key: k2, number: 193}
  - {at: 52.020237s, client: 3, do: swap, key: k4, number: 285}
  - {at: 52.386263s, client: 3, do: swap, key: k4, number: 278}
  - {at: 52.806372s, client: 3, do: put-if-absent, key: k3, number: 21}
  - {at: 52.90154s, client: 7, do: put, key: k1, number: 206}
  - {at: 52.961539s, client: 6, do: delete-swap, key: k1, number: 35}
  - {at: 52.986742s, client: 1, do: put, key: k3, number: 386}
  - {at: 53.041592s, client: 3, do: put, key: k4, number: 135}
  - {at: 53.105649s, client: 2, do: swap, key: k1, number: 146}
  - {at: 53.202991s, client: 1, do: put-if-present, key: k3, number: 374}
  - {at: 53.349849s, client: 3, do: get, key: k3, number: 281}
  - {at: 53.575232s, client: 6, do: put, key: k4, number: 341}
  - {at: 53.888287s, client: 3, do: delete-swap, key: k2, number: 73}
  - {at: 53.910174s, client: 1, do: put, key: k4, number: 355}
  - {at: 54.10913s, client: 2, do: put-if-absent, key: k2, number: 378}
  - {at: 55.223726s, client: 3, do: delete-swap, key: k3, number: 391}
  - {at: 55.350493s, client: 6, do: delete-swap, key: k4, number: 352}
  - {at: 55.577388s, client: 5, do: put, key: k1, number: 222}
  - {at: 55.670084s, client: 5, do: get, key: k3, number: 5}
  - {at: 56.578904s, client: 5, do: swap, key: k2, number: 188}
  - {at: 56.887703s, client: 1, do: put, key: k2, number: 156}
  - {at: 57.192758s, client: 2, do: put-if-present, key: k2, number: 348}
  - {at: 57.260489s, client: 4, do: get-at, key: k4, node: 2, number: 315}
  - {at: 57.627389s, client: 5, do: get-at, key: k3, node: 2, number: 251}
  - {at: 57.666484s, client: 1, do: put, key: k1, number: 125}
  - {at: 57.688114s, client: 3, do: swap, key: k4, number: 196}
  - {at: 57.788241s, client: 5, do: swap, key: k3, number: 168}
  - {at: 57.843403s, client: 3, do: get-at, key: k1, node: 6, number: 316}
  - {at: 57.878645s, client: 3, do: put-if-absent, key: k4, number: 137}
  - {at: 57.905166s, client: 6, do: put, key: k2, number: 393}
  - {at: 57.90921s, client: 3, do: put, key: k4, number: 31}
  - {at: 57.915423s, client: 3, do: get-at, key: k4, node: 1, number: 320}
  - {at: 57.952227s, client: 3, do: swap, key: k2, number: 216}
  - {at: 58.047483s, client: 5, do: put, key: k2, number: 387}
  - {at: 58.070354s, client: 8, do: put, key: k1, number: 287}
  - {at: 58.120232s, client: 3, do: delete-swap, key: k4, number: 36}
  - {at: 58.205415s, client: 3, do: put, key: k4, number: 243}
  - {at: 58.207125s, client: 8, do: get, key: k1, number: 159}
  - {at: 58.234292s, client: 1, do: delete-swap, key: k3, number: 277}
  - {at: 58.286266s, client: 1, do: delete-swap, key: k1, number: 342}
  - {at: 58.903888s, client: 5, do: put, key: k1, number: 86}
  - {at: 59.441977s, client: 8, do: put, key: k4, number: 262}
