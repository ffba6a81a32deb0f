# With the bug commit-beyond-log-ignored of sim/bugs (a node that lost acknowledged entries drops the heartbeats that show it, and stays)
# this life fails the check "patience".
version: 1
seed: 242
profile: standard
nodes: 3
safety: 60s
liveness: 130s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 20
  entry_bytes: 2000
  inflight: 1
  apply_bytes: 1
  appends_inflight: 1
  pending: 2
  read_retry_ticks: 2
  snapshot_entries: 50
  tail_entries: 10
  segment_bytes: 4096
  sessions_max: 8
network:
  latency_min: 500us
  latency_max: 5ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 10ms
clients:
  count: 3
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 2s
faults:
  - {at: 351.969ms, for: 1.056252s, do: crash-all}
  - {at: 4.10377s, for: 340.13ms, do: deaf, node: follower}
  - {at: 4.940159s, for: 7.883728s, do: crash-at, node: rising, op: persisted, nth: 3}
  - {at: 7.353858s, for: 10.90259s, do: crash-at, node: rising, op: rename, nth: 3}
  - {at: 8.916523s, for: 2.272899s, do: disk-full, node: any}
  - {at: 11.864116s, for: 1.87683s, do: rot, node: any, part: end}
  - {at: 16.569012s, for: 797.793ms, do: partition, groups: [[1], [2, 3]]}
  - {at: 17.999308s, for: 1.105477s, do: deaf, node: "1", peer: "2"}
  - {at: 18.690257s, for: 1.557962s, do: deaf, node: leader}
  - {at: 20.474093s, for: 660.972ms, do: slow, node: leader, latency: 5.352ms}
  - {at: 21.033164s, for: 6.610995s, do: clock-jump, node: leader, latency: 1.737524s}
  - {at: 24.441096s, for: 6.443721s, do: partition, groups: [[2], [1, 3]]}
  - {at: 28.278046s, for: 22.36ms, do: stop, node: leader}
  - {at: 32.620263s, for: 2.177592s, do: replay, ppm: 20000}
  - {at: 37.41417s, for: 2.455285s, do: partition, groups: [[2], [1, 3]]}
  - {at: 43.95384s, for: 8.893245s, do: crash, node: leader}
  - {at: 45.692211s, for: 6.399501s, do: crash-at, node: rising, op: recovery, nth: 4}
  - {at: 49.691271s, for: 375.076ms, do: crash-all}
  - {at: 53.201312s, for: 740.665ms, do: crash, node: any}
  - {at: 53.691299s, for: 54.378ms, do: crash, node: "3"}
  - {at: 55.025518s, for: 633.729ms, do: crash, node: rising}
  - {at: 58.198492s, for: 2.709898s, do: rot, node: any, part: end}
operations:
  - {at: 556.21ms, client: 1, do: get, key: k1, number: 149}
  - {at: 644.975ms, client: 1, do: put, key: k1, number: 221}
  - {at: 1.232127s, client: 1, do: get, key: k1, number: 74}
  - {at: 1.587758s, client: 2, do: put, key: k1, number: 150}
  - {at: 2.013734s, client: 2, do: get, key: k1, number: 332}
  - {at: 3.412873s, client: 3, do: put, key: k1, number: 183}
  - {at: 4.146851s, client: 3, do: delete-swap, key: k1, number: 89}
  - {at: 4.458979s, client: 3, do: get, key: k1, number: 267}
  - {at: 4.459486s, client: 3, do: put-if-present, key: k1, number: 361}
  - {at: 4.459586s, client: 2, do: put, key: k1, number: 98}
  - {at: 4.4596s, client: 1, do: get, key: k1, number: 374}
  - {at: 4.459666s, client: 2, do: put, key: k1, number: 337}
  - {at: 5.079883s, client: 1, do: put, key: k1, number: 70}
  - {at: 5.721908s, client: 2, do: put, key: k1, number: 282}
  - {at: 6.026547s, client: 2, do: get, key: k1, number: 134}
  - {at: 6.026575s, client: 1, do: delete-swap, key: k1, number: 84}
  - {at: 6.02663s, client: 3, do: put, key: k1, number: 82}
  - {at: 6.026691s, client: 3, do: get, key: k1, number: 51}
  - {at: 6.026706s, client: 2, do: get, key: k1, number: 201}
  - {at: 6.026882s, client: 2, do: get, key: k1, number: 196}
  - {at: 6.027033s, client: 3, do: get, key: k1, number: 92}
  - {at: 6.177039s, client: 3, do: get, key: k1, number: 274}
  - {at: 6.177064s, client: 1, do: put, key: k1, number: 158}
  - {at: 6.177149s, client: 2, do: get, key: k1, number: 2}
  - {at: 6.177287s, client: 1, do: get-at, key: k1, node: 1, number: 48}
  - {at: 6.177392s, client: 1, do: get, key: k1, number: 143}
  - {at: 6.177411s, client: 3, do: get, key: k1, number: 312}
  - {at: 6.177755s, client: 1, do: get, key: k1, number: 250}
  - {at: 6.177915s, client: 1, do: delete-swap, key: k1, number: 236}
  - {at: 6.177918s, client: 3, do: get, key: k1, number: 385}
  - {at: 6.177927s, client: 3, do: get-at, key: k1, node: 2, number: 9}
  - {at: 6.713423s, client: 2, do: get, key: k1, number: 257}
  - {at: 6.964323s, client: 1, do: get, key: k1, number: 31}
  - {at: 7.499601s, client: 2, do: put, key: k1, number: 155}
  - {at: 8.48776s, client: 2, do: get, key: k1, number: 364}
  - {at: 9.665614s, client: 3, do: put, key: k1, number: 388}
  - {at: 9.665643s, client: 1, do: get, key: k1, number: 164}
  - {at: 9.665778s, client: 1, do: get, key: k1, number: 344}
  - {at: 9.666035s, client: 1, do: get-at, key: k1, node: 1, number: 175}
  - {at: 9.702407s, client: 1, do: put, key: k1, number: 348}
  - {at: 10.000044s, client: 2, do: delete-swap, key: k1, number: 180}
  - {at: 10.037526s, client: 1, do: get, key: k1, number: 199}
  - {at: 10.600871s, client: 2, do: get, key: k1, number: 212}
  - {at: 10.730861s, client: 1, do: get, key: k1, number: 46}
  - {at: 10.73094s, client: 3, do: put, key: k1, number: 163}
  - {at: 10.730951s, client: 1, do: put, key: k1, number: 53}
  - {at: 10.730997s, client: 2, do: get, key: k1, number: 156}
  - {at: 10.731038s, client: 3, do: get, key: k1, number: 218}
  - {at: 10.731052s, client: 3, do: get, key: k1, number: 350}
  - {at: 10.731604s, client: 2, do: get, key: k1, number: 59}
  - {at: 10.731774s, client: 3, do: get, key: k1, number: 325}
  - {at: 10.73183s, client: 1, do: get, key: k1, number: 309}
  - {at: 11.317481s, client: 2, do: get, key: k1, number: 358}
  - {at: 11.456517s, client: 3, do: put-if-present, key: k1, number: 303}
  - {at: 11.46633s, client: 3, do: put, key: k1, number: 314}
  - {at: 11.466504s, client: 3, do: get, key: k1, number: 264}
  - {at: 11.466606s, client: 3, do: get, key: k1, number: 272}
  - {at: 11.466637s, client: 1, do: delete-swap, key: k1, number: 88}
  - {at: 11.466746s, client: 3, do: get, key: k1, number: 35}
  - {at: 11.466861s, client: 1, do: put-if-present, key: k1, number: 209}
  - {at: 11.466892s, client: 2, do: get, key: k1, number: 222}
  - {at: 11.466986s, client: 2, do: delete-swap, key: k1, number: 152}
  - {at: 11.467183s, client: 2, do: get, key: k1, number: 288}
  - {at: 11.633557s, client: 1, do: get, key: k1, number: 80}
  - {at: 11.756499s, client: 2, do: put, key: k1, number: 111}
  - {at: 12.07788s, client: 1, do: get, key: k1, number: 52}
  - {at: 12.387779s, client: 3, do: put, key: k1, number: 208}
  - {at: 12.472444s, client: 1, do: put, key: k1, number: 298}
  - {at: 13.276628s, client: 2, do: get, key: k1, number: 351}
  - {at: 14.816128s, client: 3, do: get, key: k1, number: 343}
  - {at: 14.816136s, client: 3, do: get, key: k1, number: 114}
  - {at: 14.816219s, client: 3, do: get, key: k1, number: 320}
  - {at: 14.816372s, client: 1, do: put-if-present, key: k1, number: 315}
  - {at: 14.816506s, client: 3, do: put, key: k1, number: 319}
  - {at: 14.816571s, client: 3, do: get, key: k1, number: 216}
  - {at: 14.816589s, client: 1, do: get, key: k1, number: 147}
  - {at: 14.816758s, client: 2, do: put-if-present, key: k1, number: 271}
  - {at: 14.901689s, client: 1, do: put, key: k1, number: 213}
  - {at: 15.415568s, client: 3, do: get, key: k1, number: 339}
  - {at: 15.739423s, client: 1, do: get, key: k1, number: 211}
  - {at: 15.739548s, client: 2, do: get, key: k1, number: 277}
  - {at: 15.739552s, client: 3, do: get, key: k1, number: 292}
  - {at: 15.739664s, client: 1, do: delete-swap, key: k1, number: 258}
  - {at: 15.739737s, client: 1, do: put, key: k1, number: 225}
  - {at: 15.739858s, client: 1, do: get, key: k1, number: 342}
  - {at: 15.74015s, client: 3, do: put, key: k1, number: 6}
  - {at: 15.740346s, client: 3, do: get, key: k1, number: 157}
  - {at: 16.876692s, client: 3, do: get, key: k1, number: 139}
  - {at: 16.877147s, client: 1, do: delete-swap, key: k1, number: 25}
  - {at: 16.877155s, client: 3, do: put, key: k1, number: 389}
  - {at: 16.877167s, client: 3, do: delete-swap, key: k1, number: 197}
  - {at: 16.877308s, client: 1, do: put-if-present, key: k1, number: 22}
  - {at: 16.945174s, client: 1, do: get, key: k1, number: 347}
  - {at: 17.475352s, client: 3, do: get, key: k1, number: 170}
  - {at: 17.475652s, client: 3, do: get, key: k1, number: 3}
  - {at: 17.475679s, client: 3, do: put, key: k1, number: 334}
  - {at: 17.475925s, client: 3, do: delete-swap, key: k1, number: 77}
  - {at: 17.475945s, client: 3, do: put, key: k1, number: 226}
  - {at: 17.475963s, client: 3, do: put, key: k1, number: 260}
  - {at: 17.907154s, client: 3, do: delete-swap, key: k1, number: 26}
  - {at: 18.520452s, client: 2, do: get, key: k1, number: 15}
  - {at: 18.616747s, client: 3, do: put, key: k1, number: 273}
  - {at: 18.663038s, client: 2, do: get-at, key: k1, node: 2, number: 233}
  - {at: 18.821257s, client: 1, do: get, key: k1, number: 13}
  - {at: 19.166254s, client: 1, do: put-if-present, key: k1, number: 395}
  - {at: 19.291651s, client: 2, do: get, key: k1, number: 36}
  - {at: 20.127725s, client: 2, do: delete-swap, key: k1, number: 21}
  - {at: 20.127859s, client: 1, do: get, key: k1, number: 369}
  - {at: 20.127897s, client: 3, do: get-at, key: k1, node: 3, number: 285}
  - {at: 20.127901s, client: 1, do: put-if-present, key: k1, number: 353}
  - {at: 20.127929s, client: 1, do: get, key: k1, number: 101}
  - {at: 20.12802s, client: 2, do: get, key: k1, number: 93}
  - {at: 20.128273s, client: 3, do: get, key: k1, number: 255}
  - {at: 20.317411s, client: 3, do: put-if-present, key: k1, number: 90}
  - {at: 20.413023s, client: 2, do: get, key: k1, number: 245}
  - {at: 20.822592s, client: 1, do: put, key: k1, number: 44}
  - {at: 20.982816s, client: 3, do: get, key: k1, number: 28}
  - {at: 21.346826s, client: 2, do: put-if-present, key: k1, number: 269}
  - {at: 21.677154s, client: 2, do: put, key: k1, number: 333}
  - {at: 21.75826s, client: 3, do: get, key: k1, number: 119}
  - {at: 21.772069s, client: 1, do: get, key: k1, number: 56}
  - {at: 22.44568s, client: 2, do: get, key: k1, number: 234}
  - {at: 22.445745s, client: 3, do: get, key: k1, number: 331}
  - {at: 22.445799s, client: 3, do: get, key: k1, number: 382}
  - {at: 22.445854s, client: 2, do: put, key: k1, number: 359}
  - {at: 22.445987s, client: 2, do: delete-swap, key: k1, number: 241}
  - {at: 22.677565s, client: 1, do: delete-swap, key: k1, number: 322}
  - {at: 22.677574s, client: 3, do: get, key: k1, number: 317}
  - {at: 22.677576s, client: 3, do: get, key: k1, number: 97}
  - {at: 22.677583s, client: 3, do: delete-swap, key: k1, number: 248}
  - {at: 22.677621s, client: 2, do: get, key: k1, number: 281}
  - {at: 22.931352s, client: 1, do: get, key: k1, number: 184}
  - {at: 22.931741s, client: 1, do: get-at, key: k1, node: 3, number: 336}
  - {at: 22.931776s, client: 3, do: get, key: k1, number: 377}
  - {at: 22.932069s, client: 2, do: get, key: k1, number: 14}
  - {at: 23.303334s, client: 2, do: get, key: k1, number: 173}
  - {at: 23.489639s, client: 2, do: put, key: k1, number: 192}
  - {at: 23.66973s, client: 1, do: get, key: k1, number: 103}
  - {at: 24.103241s, client: 3, do: delete-swap, key: k1, number: 224}
  - {at: 24.103383s, client: 3, do: get, key: k1, number: 32}
  - {at: 24.103455s, client: 1, do: put-if-present, key: k1, number: 362}
  - {at: 24.103514s, client: 1, do: put-if-present, key: k1, number: 186}
  - {at: 24.103727s, client: 3, do: put-if-present, key: k1, number: 379}
  - {at: 24.103904s, client: 1, do: delete-swap, key: k1, number: 321}
  - {at: 25.131667s, client: 1, do: delete-swap, key: k1, number: 296}
  - {at: 25.131793s, client: 3, do: delete-swap, key: k1, number: 299}
  - {at: 25.132056s, client: 3, do: get, key: k1, number: 383}
  - {at: 25.13212s, client: 1, do: get, key: k1, number: 394}
  - {at: 25.136118s, client: 3, do: put-if-present, key: k1, number: 193}
  - {at: 25.136411s, client: 3, do: get, key: k1, number: 227}
  - {at: 25.136444s, client: 2, do: get, key: k1, number: 57}
  - {at: 25.13649s, client: 3, do: get, key: k1, number: 243}
  - {at: 26.975647s, client: 1, do: put, key: k1, number: 381}
  - {at: 27.087227s, client: 3, do: get, key: k1, number: 137}
  - {at: 27.087431s, client: 3, do: get, key: k1, number: 329}
  - {at: 27.087681s, client: 1, do: put, key: k1, number: 94}
  - {at: 27.087917s, client: 1, do: get, key: k1, number: 190}
  - {at: 27.08803s, client: 1, do: get, key: k1, number: 86}
  - {at: 27.115101s, client: 2, do: get-at, key: k1, node: 1, number: 376}
  - {at: 27.132788s, client: 3, do: get, key: k1, number: 400}
  - {at: 27.238038s, client: 1, do: put, key: k1, number: 16}
  - {at: 27.238077s, client: 2, do: get, key: k1, number: 249}
  - {at: 27.238373s, client: 3, do: put, key: k1, number: 340}
  - {at: 27.238538s, client: 1, do: get, key: k1, number: 223}
  - {at: 27.238557s, client: 3, do: put, key: k1, number: 240}
  - {at: 27.238687s, client: 3, do: get, key: k1, number: 135}
  - {at: 27.239006s, client: 2, do: put-if-present, key: k1, number: 123}
  - {at: 27.860494s, client: 3, do: get, key: k1, number: 253}
  - {at: 28.022908s, client: 1, do: get, key: k1, number: 138}
  - {at: 28.022989s, client: 1, do: put, key: k1, number: 356}
  - {at: 28.023311s, client: 2, do: put-if-present, key: k1, number: 171}
  - {at: 28.023329s, client: 3, do: get, key: k1, number: 316}
  - {at: 28.023635s, client: 2, do: put, key: k1, number: 131}
  - {at: 29.841041s, client: 2, do: get, key: k1, number: 162}
  - {at: 29.841167s, client: 2, do: get, key: k1, number: 58}
  - {at: 29.841223s, client: 2, do: put-if-present, key: k1, number: 73}
  - {at: 29.841272s, client: 1, do: get, key: k1, number: 33}
  - {at: 29.841277s, client: 3, do: put, key: k1, number: 280}
  - {at: 29.841427s, client: 3, do: put, key: k1, number: 397}
  - {at: 29.841686s, client: 1, do: get, key: k1, number: 54}
  - {at: 29.84171s, client: 2, do: put, key: k1, number: 24}
  - {at: 29.841767s, client: 1, do: put-if-present, key: k1, number: 293}
  - {at: 30.173508s, client: 1, do: get-at, key: k1, node: 2, number: 232}
  - {at: 30.620071s, client: 3, do: get, key: k1, number: 126}
  - {at: 30.801416s, client: 3, do: get, key: k1, number: 286}
  - {at: 30.892331s, client: 3, do: get, key: k1, number: 106}
  - {at: 31.468735s, client: 2, do: get, key: k1, number: 327}
  - {at: 31.468864s, client: 1, do: put, key: k1, number: 198}
  - {at: 31.468909s, client: 1, do: put, key: k1, number: 125}
  - {at: 31.468921s, client: 3, do: get, key: k1, number: 335}
  - {at: 31.469004s, client: 1, do: get, key: k1, number: 326}
  - {at: 31.469007s, client: 2, do: get-at, key: k1, node: 3, number: 235}
  - {at: 31.543164s, client: 3, do: get, key: k1, number: 372}
  - {at: 31.623594s, client: 1, do: put, key: k1, number: 42}
  - {at: 31.624104s, client: 2, do: put, key: k1, number: 202}
  - {at: 31.624295s, client: 1, do: get, key: k1, number: 295}
  - {at: 35.848409s, client: 2, do: put, key: k1, number: 378}
  - {at: 35.915625s, client: 2, do: get, key: k1, number: 328}
  - {at: 36.615387s, client: 2, do: put-if-present, key: k1, number: 206}
  - {at: 36.615468s, client: 1, do: get, key: k1, number: 239}
  - {at: 36.615592s, client: 1, do: get-at, key: k1, node: 1, number: 278}
  - {at: 36.615626s, client: 3, do: get, key: k1, number: 69}
  - {at: 36.615751s, client: 3, do: put-if-present, key: k1, number: 384}
  - {at: 39.299325s, client: 2, do: put, key: k1, number: 19}
  - {at: 39.45673s, client: 1, do: put-if-present, key: k1, number: 392}
  - {at: 39.811384s, client: 3, do: get-at, key: k1, node: 3, number: 289}
  - {at: 39.811448s, client: 2, do: get, key: k1, number: 204}
  - {at: 39.811567s, client: 2, do: put, key: k1, number: 17}
  - {at: 39.811977s, client: 3, do: put, key: k1, number: 145}
  - {at: 39.812173s, client: 2, do: get, key: k1, number: 345}
  - {at: 41.325025s, client: 2, do: get, key: k1, number: 371}
  - {at: 42.857337s, client: 3, do: get, key: k1, number: 12}
  - {at: 43.10949s, client: 2, do: get, key: k1, number: 66}
  - {at: 43.189493s, client: 2, do: get, key: k1, number: 387}
  - {at: 43.583073s, client: 1, do: get, key: k1, number: 375}
  - {at: 43.712429s, client: 3, do: get, key: k1, number: 182}
  - {at: 43.712429s, client: 2, do: get, key: k1, number: 290}
  - {at: 43.71247s, client: 3, do: delete-swap, key: k1, number: 259}
  - {at: 43.712648s, client: 1, do: get, key: k1, number: 4}
  - {at: 43.712655s, client: 1, do: delete-swap, key: k1, number: 79}
  - {at: 43.712766s, client: 3, do: delete-swap, key: k1, number: 129}
  - {at: 43.712823s, client: 3, do: get, key: k1, number: 229}
  - {at: 43.712901s, client: 1, do: delete-swap, key: k1, number: 219}
  - {at: 43.712933s, client: 3, do: delete-swap, key: k1, number: 78}
  - {at: 43.713174s, client: 1, do: put-if-present, key: k1, number: 294}
  - {at: 43.713187s, client: 3, do: put, key: k1, number: 118}
  - {at: 43.713363s, client: 1, do: put, key: k1, number: 37}
  - {at: 44.011583s, client: 3, do: put, key: k1, number: 308}
  - {at: 44.209466s, client: 1, do: get, key: k1, number: 153}
  - {at: 44.209467s, client: 2, do: get, key: k1, number: 207}
  - {at: 50.534755s, client: 2, do: get, key: k1, number: 370}
  - {at: 53.269661s, client: 3, do: delete-swap, key: k1, number: 110}
  - {at: 53.269666s, client: 3, do: get, key: k1, number: 29}
  - {at: 53.269704s, client: 3, do: put, key: k1, number: 115}
  - {at: 54.206949s, client: 2, do: get, key: k1, number: 91}
  - {at: 54.947217s, client: 1, do: put, key: k1, number: 300}
