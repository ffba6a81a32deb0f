# Once showed: a check took it for a fault that a leader sends the first entry of its term twice, when both had waited for its own disk.
version: 1
seed: 4638970432
profile: standard
nodes: 2
spares: 1
safety: 47.874s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  entry_bytes: 2000
  entry_commands: 3
  message_bytes: 1
  inflight: 1
  appends_inflight: 1
  maintain_steps: 4
  snapshot_entries: 5
  tail_entries: 1
  segment_bytes: 4096
  sessions_max: 3
network:
  latency_min: 50us
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 8
  pipeline: 4
  sessions: true
  attempt: 2s
  deadline: 10s
  padding: 1000
  forward: true
faults:
  - {at: 0s, for: 47.874s, do: cancel, ppm: 125000}
  - {at: 0s, for: 47.874s, do: break-forward, ppm: 62500}
  - {at: 7.960142s, for: 5.202351s, do: replay, ppm: 200000}
  - {at: 22.210431s, for: 2.59441s, do: pause, node: any}
  - {at: 23.51209s, for: 310.44ms, do: pause, node: "2"}
  - {at: 39.468544s, when: compacts, for: 2.351167s, do: replay, ppm: 200000}
  - {at: 39.534694s, for: 135.202ms, do: isolate, node: follower}
  - {at: 41.534683s, for: 5.783312s, do: isolate, node: leader}
  - {at: 44.382402s, for: 93.69ms, do: stop, node: "1"}
operations:
  - {at: 56.782ms, client: 8, do: get, key: k1, number: 284}
  - {at: 82.416ms, client: 1, do: get, key: k3, number: 172}
  - {at: 97.539ms, client: 2, do: get, key: k3, number: 351}
  - {at: 171.069ms, client: 1, do: get, key: k1, number: 169}
  - {at: 374.111ms, client: 7, do: put, key: k3, number: 98}
  - {at: 432.535ms, client: 5, do: get-at, key: k4, node: 3, number: 43}
  - {at: 438.611ms, client: 2, do: get, key: k2, number: 243}
  - {at: 705.877ms, client: 7, do: get, key: k4, number: 215}
  - {at: 764.085ms, client: 7, do: put, key: k1, number: 195}
  - {at: 900.323ms, client: 6, do: get, key: k4, number: 391}
  - {at: 1.215654s, client: 5, do: get-at, key: k3, node: 3, number: 372}
  - {at: 1.562124s, client: 2, do: get, key: k2, number: 299}
  - {at: 1.742163s, client: 7, do: get, key: k2, number: 360}
  - {at: 1.783043s, client: 8, do: put, key: k3, number: 336}
  - {at: 1.997642s, client: 6, do: put, key: k4, number: 111}
  - {at: 2.300077s, client: 1, do: get, key: k1, number: 302}
  - {at: 2.313512s, client: 8, do: get, key: k2, number: 52}
  - {at: 2.330001s, client: 4, do: get-at, key: k1, node: 1, number: 218}
  - {at: 2.352345s, client: 2, do: get, key: k1, number: 124}
  - {at: 2.538739s, client: 7, do: get, key: k3, number: 250}
  - {at: 2.695124s, client: 6, do: get, key: k2, number: 316}
  - {at: 3.313382s, client: 8, do: get-at, key: k4, node: 3, number: 79}
  - {at: 3.351682s, client: 3, do: get, key: k3, number: 241}
  - {at: 3.607769s, client: 5, do: get, key: k4, number: 318}
  - {at: 3.6234s, client: 8, do: get, key: k2, number: 275}
  - {at: 3.713576s, client: 2, do: get-at, key: k2, node: 1, number: 57}
  - {at: 3.885882s, client: 1, do: get, key: k3, number: 285}
  - {at: 3.96056s, client: 4, do: put, key: k4, number: 193}
  - {at: 4.154162s, client: 3, do: get, key: k3, number: 35}
  - {at: 4.309584s, client: 4, do: put, key: k1, number: 27}
  - {at: 4.61423s, client: 6, do: get-at, key: k3, node: 3, number: 345}
  - {at: 4.767234s, client: 1, do: get-at, key: k2, node: 2, number: 51}
  - {at: 4.937971s, client: 2, do: put-if-present, key: k4, number: 171}
  - {at: 4.968856s, client: 6, do: get-at, key: k3, node: 3, number: 358}
  - {at: 5.208286s, client: 5, do: get, key: k1, number: 188}
  - {at: 5.218307s, client: 7, do: get, key: k4, number: 147}
  - {at: 5.230875s, client: 2, do: get, key: k4, number: 168}
  - {at: 5.269623s, client: 3, do: put, key: k1, number: 139}
  - {at: 5.293152s, client: 6, do: put, key: k3, number: 210}
  - {at: 5.509312s, client: 7, do: put, key: k2, number: 259}
  - {at: 5.810184s, client: 5, do: get, key: k3, number: 135}
  - {at: 5.94621s, client: 6, do: put, key: k3, number: 260}
  - {at: 5.995837s, client: 6, do: get, key: k1, number: 185}
  - {at: 6.70735s, client: 6, do: put, key: k3, number: 287}
  - {at: 6.840584s, client: 2, do: put-if-present, key: k3, number: 197}
  - {at: 6.877538s, client: 3, do: get-at, key: k2, node: 2, number: 271}
  - {at: 7.065228s, client: 1, do: get, key: k3, number: 152}
  - {at: 7.109081s, client: 8, do: get, key: k1, number: 387}
  - {at: 7.111041s, client: 3, do: put, key: k4, number: 159}
  - {at: 7.239803s, client: 6, do: get, key: k1, number: 346}
  - {at: 7.418618s, client: 8, do: get-at, key: k3, node: 2, number: 390}
  - {at: 7.496431s, client: 4, do: get, key: k2, number: 42}
  - {at: 7.682242s, client: 5, do: get-at, key: k2, node: 1, number: 301}
  - {at: 7.91134s, client: 8, do: get, key: k4, number: 280}
  - {at: 8.110973s, client: 5, do: get, key: k1, number: 187}
  - {at: 8.154012s, client: 4, do: get, key: k1, number: 339}
  - {at: 8.175985s, client: 2, do: get-at, key: k4, node: 1, number: 157}
  - {at: 8.465144s, client: 3, do: put-if-present, key: k2, number: 21}
  - {at: 8.76725s, client: 6, do: get-at, key: k2, node: 2, number: 219}
  - {at: 8.843552s, client: 4, do: get, key: k3, number: 381}
  - {at: 8.973548s, client: 5, do: get-at, key: k1, node: 3, number: 237}
  - {at: 9.008001s, client: 4, do: get-at, key: k1, node: 2, number: 400}
  - {at: 9.037926s, client: 4, do: get, key: k4, number: 204}
  - {at: 9.142276s, client: 7, do: get, key: k3, number: 385}
  - {at: 9.172342s, client: 2, do: get, key: k2, number: 378}
  - {at: 9.247188s, client: 7, do: get, key: k1, number: 377}
  - {at: 9.532223s, client: 6, do: get, key: k1, number: 277}
  - {at: 9.54842s, client: 5, do: get-at, key: k3, node: 3, number: 384}
  - {at: 9.689894s, client: 6, do: get-at, key: k1, node: 1, number: 50}
  - {at: 9.910176s, client: 4, do: get, key: k1, number: 350}
  - {at: 9.943631s, client: 8, do: get, key: k1, number: 223}
  - {at: 9.976025s, client: 3, do: get-at, key: k4, node: 3, number: 82}
  - {at: 10.210368s, client: 1, do: get, key: k2, number: 146}
  - {at: 10.425361s, client: 2, do: put-if-present, key: k2, number: 2}
  - {at: 10.600717s, client: 3, do: put, key: k4, number: 340}
  - {at: 10.626681s, client: 5, do: put-if-absent, key: k4, number: 265}
  - {at: 10.734496s, client: 5, do: put-if-present, key: k4, number: 87}
  - {at: 10.823806s, client: 2, do: get, key: k4, number: 209}
  - {at: 11.145068s, client: 1, do: put, key: k2, number: 34}
  - {at: 11.355076s, client: 7, do: put, key: k2, number: 8}
  - {at: 11.535232s, client: 8, do: get, key: k4, number: 201}
  - {at: 11.535333s, client: 2, do: get, key: k4, number: 375}
  - {at: 11.760682s, client: 6, do: get, key: k2, number: 132}
  - {at: 11.897819s, client: 5, do: get-at, key: k3, node: 2, number: 238}
  - {at: 12.033707s, client: 8, do: put, key: k3, number: 361}
  - {at: 12.045968s, client: 3, do: get, key: k2, number: 278}
  - {at: 12.055907s, client: 3, do: put, key: k1, number: 64}
  - {at: 12.13407s, client: 4, do: get, key: k1, number: 54}
  - {at: 12.22351s, client: 3, do: get-at, key: k4, node: 3, number: 347}
  - {at: 12.540101s, client: 2, do: get, key: k1, number: 134}
  - {at: 12.678738s, client: 7, do: get, key: k1, number: 45}
  - {at: 12.974414s, client: 2, do: get, key: k4, number: 72}
  - {at: 13.079016s, client: 1, do: get, key: k3, number: 248}
  - {at: 13.309484s, client: 4, do: put, key: k1, number: 70}
  - {at: 13.482291s, client: 4, do: get, key: k1, number: 298}
  - {at: 13.89583s, client: 7, do: get, key: k2, number: 325}
  - {at: 13.905025s, client: 1, do: get, key: k2, number: 151}
  - {at: 14.075467s, client: 4, do: get-at, key: k2, node: 3, number: 129}
  - {at: 14.788758s, client: 7, do: get, key: k2, number: 224}
  - {at: 14.83718s, client: 8, do: get, key: k2, number: 66}
  - {at: 15.02938s, client: 1, do: get, key: k3, number: 31}
  - {at: 15.937028s, client: 7, do: get, key: k4, number: 3}
  - {at: 16.102165s, client: 1, do: get, key: k2, number: 320}
  - {at: 16.417418s, client: 8, do: put, key: k2, number: 341}
  - {at: 16.526496s, client: 4, do: get-at, key: k4, node: 3, number: 296}
  - {at: 17.428274s, client: 2, do: transfer, number: 406}
  - {at: 17.516454s, client: 5, do: put, key: k4, number: 76}
  - {at: 17.711297s, client: 3, do: get-at, key: k3, node: 2, number: 337}
  - {at: 17.85488s, client: 6, do: get-at, key: k2, node: 1, number: 383}
  - {at: 17.977311s, client: 8, do: get, key: k1, number: 395}
  - {at: 18.229252s, client: 4, do: get-at, key: k1, node: 3, number: 247}
  - {at: 18.28005s, client: 3, do: get, key: k2, number: 274}
  - {at: 18.505202s, client: 8, do: get, key: k3, number: 22}
  - {at: 18.53832s, client: 7, do: get-at, key: k1, node: 3, number: 290}
  - {at: 19.10907s, client: 1, do: transfer, node: 2, number: 402}
  - {at: 19.137104s, client: 6, do: put, key: k2, number: 133}
  - {at: 19.195842s, client: 8, do: put, key: k4, number: 44}
  - {at: 19.257976s, client: 5, do: put, key: k1, number: 138}
  - {at: 19.261704s, client: 7, do: get, key: k2, number: 332}
  - {at: 19.301885s, client: 4, do: put-if-absent, key: k3, number: 90}
  - {at: 19.498084s, client: 6, do: get, key: k4, number: 288}
  - {at: 19.610203s, client: 2, do: get, key: k1, number: 326}
  - {at: 19.657291s, client: 4, do: get, key: k3, number: 220}
  - {at: 19.836931s, client: 8, do: get, key: k2, number: 297}
  - {at: 19.890117s, client: 3, do: put, key: k1, number: 71}
  - {at: 19.912294s, client: 1, do: get, key: k3, number: 266}
  - {at: 20.036591s, client: 1, do: get-at, key: k1, node: 3, number: 86}
  - {at: 20.583671s, client: 6, do: get-at, key: k2, node: 2, number: 114}
  - {at: 20.665919s, client: 6, do: get, key: k2, number: 253}
  - {at: 21.090552s, client: 5, do: get, key: k3, number: 10}
  - {at: 21.201385s, client: 5, do: get-at, key: k4, node: 3, number: 173}
  - {at: 21.233939s, client: 2, do: get, key: k3, number: 176}
  - {at: 21.370568s, client: 5, do: get, key: k3, number: 349}
  - {at: 21.704419s, client: 1, do: get, key: k4, number: 60}
  - {at: 21.719091s, client: 7, do: get-at, key: k4, node: 2, number: 179}
  - {at: 21.754547s, client: 3, do: get, key: k1, number: 256}
  - {at: 21.84265s, client: 4, do: get-at, key: k3, node: 2, number: 162}
  - {at: 21.947013s, client: 6, do: get, key: k2, number: 397}
  - {at: 22.186126s, client: 1, do: get-at, key: k1, node: 3, number: 380}
  - {at: 22.233723s, client: 6, do: get-at, key: k1, node: 3, number: 5}
  - {at: 22.290204s, client: 1, do: get-at, key: k2, node: 2, number: 119}
  - {at: 22.605696s, client: 7, do: get, key: k2, number: 359}
  - {at: 22.801881s, client: 2, do: get, key: k1, number: 182}
  - {at: 22.926917s, client: 6, do: get, key: k3, number: 398}
  - {at: 23.069007s, client: 4, do: get, key: k2, number: 242}
  - {at: 23.19793s, client: 3, do: get, key: k4, number: 321}
  - {at: 23.302647s, client: 4, do: get, key: k1, number: 392}
  - {at: 23.87785s, client: 6, do: get-at, key: k3, node: 2, number: 33}
  - {at: 24.107254s, client: 4, do: get, key: k4, number: 30}
  - {at: 24.133897s, client: 1, do: put, key: k1, number: 160}
  - {at: 24.228521s, client: 2, do: get, key: k4, number: 194}
  - {at: 24.356556s, client: 2, do: get-at, key: k2, node: 1, number: 324}
  - {at: 24.444167s, client: 5, do: get-at, key: k1, node: 3, number: 368}
  - {at: 24.469321s, client: 2, do: get, key: k4, number: 12}
  - {at: 24.60006s, client: 4, do: get, key: k4, number: 234}
  - {at: 24.852101s, client: 1, do: put, key: k4, number: 26}
  - {at: 25.077925s, client: 5, do: get, key: k2, number: 155}
  - {at: 25.385861s, client: 6, do: get, key: k2, number: 53}
  - {at: 25.460628s, client: 1, do: get, key: k1, number: 317}
  - {at: 25.541075s, client: 4, do: get, key: k2, number: 105}
  - {at: 25.631279s, client: 6, do: get, key: k4, number: 314}
  - {at: 25.676342s, client: 6, do: transfer, node: 1, number: 405}
  - {at: 25.685392s, client: 5, do: get-at, key: k3, node: 1, number: 77}
  - {at: 25.687767s, client: 1, do: get, key: k1, number: 144}
  - {at: 25.827055s, client: 5, do: get-at, key: k1, node: 3, number: 91}
  - {at: 26.055023s, client: 5, do: get, key: k3, number: 48}
  - {at: 26.273633s, client: 4, do: get, key: k4, number: 78}
  - {at: 26.398608s, client: 1, do: get, key: k1, number: 199}
  - {at: 26.451097s, client: 1, do: get, key: k3, number: 131}
  - {at: 26.483735s, client: 3, do: get, key: k3, number: 67}
  - {at: 26.497726s, client: 4, do: get, key: k4, number: 65}
  - {at: 26.894244s, client: 5, do: get, key: k2, number: 164}
  - {at: 27.146025s, client: 2, do: get, key: k3, number: 233}
  - {at: 27.166791s, client: 3, do: get, key: k4, number: 20}
  - {at: 27.186396s, client: 7, do: get-at, key: k2, node: 3, number: 116}
  - {at: 27.234232s, client: 4, do: get, key: k1, number: 184}
  - {at: 27.641508s, client: 6, do: get, key: k4, number: 333}
  - {at: 27.927579s, client: 4, do: get, key: k3, number: 106}
  - {at: 28.126721s, client: 1, do: get-at, key: k3, node: 2, number: 93}
  - {at: 28.747827s, client: 5, do: put, key: k4, number: 370}
  - {at: 29.014996s, client: 6, do: get, key: k3, number: 84}
  - {at: 29.045381s, client: 4, do: get, key: k1, number: 140}
  - {at: 29.258711s, client: 2, do: get, key: k4, number: 396}
  - {at: 29.264226s, client: 3, do: get-at, key: k3, node: 3, number: 75}
  - {at: 31.033398s, client: 5, do: get-at, key: k3, node: 2, number: 203}
  - {at: 31.271577s, client: 8, do: get, key: k1, number: 9}
  - {at: 31.485112s, client: 6, do: get, key: k3, number: 118}
  - {at: 31.604506s, client: 2, do: get-at, key: k1, node: 3, number: 330}
  - {at: 31.978978s, client: 3, do: put-if-absent, key: k3, number: 122}
  - {at: 32.063864s, client: 7, do: put, key: k1, number: 251}
  - {at: 32.151036s, client: 8, do: get, key: k2, number: 206}
  - {at: 32.235073s, client: 8, do: get, key: k3, number: 183}
  - {at: 32.280795s, client: 8, do: get-at, key: k1, node: 3, number: 88}
  - {at: 32.390771s, client: 2, do: get-at, key: k1, node: 2, number: 281}
  - {at: 32.505388s, client: 7, do: get-at, key: k4, node: 1, number: 306}
  - {at: 32.549683s, client: 8, do: put, key: k1, number: 97}
  - {at: 32.560572s, client: 2, do: get, key: k2, number: 364}
  - {at: 32.610359s, client: 1, do: get-at, key: k3, node: 1, number: 258}
  - {at: 32.704925s, client: 6, do: get, key: k3, number: 303}
  - {at: 32.921937s, client: 1, do: get-at, key: k1, node: 2, number: 127}
  - {at: 33.152548s, client: 3, do: get, key: k2, number: 154}
  - {at: 33.32008s, client: 3, do: get, key: k2, number: 212}
  - {at: 33.488744s, client: 2, do: get-at, key: k4, node: 2, number: 196}
  - {at: 33.562037s, client: 6, do: get, key: k2, number: 92}
  - {at: 34.018285s, client: 8, do: get-at, key: k3, node: 3, number: 4}
  - {at: 34.153398s, client: 7, do: get, key: k3, number: 379}
  - {at: 34.713895s, client: 5, do: put-if-present, key: k4, number: 305}
  - {at: 35.215843s, client: 4, do: get, key: k2, number: 74}
  - {at: 35.386602s, client: 4, do: get, key: k3, number: 362}
  - {at: 35.449215s, client: 4, do: put, key: k1, number: 352}
  - {at: 35.876779s, client: 8, do: get, key: k1, number: 376}
  - {at: 35.963402s, client: 1, do: get-at, key: k4, node: 3, number: 150}
  - {at: 36.256441s, client: 6, do: put, key: k4, number: 286}
  - {at: 36.294497s, client: 1, do: put, key: k3, number: 13}
  - {at: 36.330568s, client: 1, do: get-at, key: k1, node: 1, number: 279}
  - {at: 36.47632s, client: 4, do: get, key: k1, number: 273}
  - {at: 36.638563s, client: 6, do: get-at, key: k1, node: 1, number: 227}
  - {at: 36.778019s, client: 2, do: transfer, number: 403}
  - {at: 37.105257s, client: 7, do: get, key: k1, number: 304}
  - {at: 37.193859s, client: 3, do: get, key: k2, number: 308}
  - {at: 37.341469s, client: 4, do: put, key: k1, number: 222}
  - {at: 37.549397s, client: 2, do: get, key: k2, number: 363}
  - {at: 37.573283s, client: 6, do: get-at, key: k2, node: 3, number: 61}
  - {at: 37.627941s, client: 5, do: put, key: k4, number: 343}
  - {at: 37.942049s, client: 4, do: get, key: k4, number: 141}
  - {at: 37.958097s, client: 6, do: get-at, key: k3, node: 1, number: 382}
  - {at: 38.432475s, client: 3, do: get-at, key: k1, node: 3, number: 123}
  - {at: 38.97325s, client: 4, do: get, key: k2, number: 32}
  - {at: 39.030202s, client: 5, do: get, key: k3, number: 214}
  - {at: 39.126028s, client: 8, do: get-at, key: k3, node: 1, number: 335}
  - {at: 39.214419s, client: 2, do: get, key: k4, number: 17}
  - {at: 39.285853s, client: 4, do: add, node: 3, number: 401}
  - {at: 39.303744s, client: 1, do: put, key: k3, number: 229}
  - {at: 39.549637s, client: 8, do: put-if-present, key: k2, number: 166}
  - {at: 39.60949s, client: 2, do: get-at, key: k4, node: 1, number: 109}
  - {at: 39.709545s, client: 8, do: get-at, key: k4, node: 2, number: 37}
  - {at: 39.774503s, client: 8, do: get, key: k3, number: 29}
  - {at: 39.82852s, client: 4, do: get, key: k2, number: 249}
  - {at: 39.840157s, client: 5, do: get-at, key: k4, node: 2, number: 125}
  - {at: 39.84374s, client: 8, do: get, key: k3, number: 101}
  - {at: 40.141636s, client: 4, do: put, key: k1, number: 388}
  - {at: 40.178298s, client: 2, do: put, key: k1, number: 322}
  - {at: 40.243076s, client: 7, do: get-at, key: k1, node: 3, number: 180}
  - {at: 40.43377s, client: 5, do: get, key: k4, number: 156}
  - {at: 40.4867s, client: 3, do: get, key: k4, number: 263}
  - {at: 40.493146s, client: 7, do: put-if-present, key: k1, number: 323}
  - {at: 40.650056s, client: 5, do: get, key: k3, number: 200}
  - {at: 40.720099s, client: 5, do: get, key: k2, number: 328}
  - {at: 40.918433s, client: 6, do: get, key: k3, number: 39}
  - {at: 41.037394s, client: 5, do: put, key: k4, number: 107}
  - {at: 41.0896s, client: 3, do: put, key: k3, number: 264}
  - {at: 41.120337s, client: 3, do: get-at, key: k1, node: 3, number: 178}
  - {at: 41.169132s, client: 4, do: get, key: k3, number: 255}
  - {at: 41.336086s, client: 4, do: put-if-present, key: k3, number: 23}
  - {at: 44.041989s, client: 7, do: put, key: k1, number: 282}
  - {at: 44.096987s, client: 7, do: get, key: k4, number: 366}
  - {at: 44.10194s, client: 5, do: get, key: k4, number: 117}
  - {at: 44.35386s, client: 6, do: get, key: k3, number: 73}
  - {at: 44.398573s, client: 3, do: put, key: k4, number: 165}
  - {at: 46.664284s, client: 5, do: put, key: k3, number: 49}
  - {at: 46.97912s, client: 8, do: put, key: k1, number: 389}
  - {at: 47.298949s, client: 8, do: get, key: k2, number: 56}
  - {at: 47.607973s, client: 6, do: put, key: k3, number: 315}
  - {at: 47.820656s, client: 5, do: get, key: k2, number: 217}
