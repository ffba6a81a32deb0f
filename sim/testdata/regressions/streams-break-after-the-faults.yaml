# Once showed: watchers' streams kept breaking after the faults had ended, so that the run never came to rest.
# Shrunk from seed 2647586069 (etcd): fails with liveness: watcher 1 lacks changes from revision 157 on, 33.8 s after all faults ended
# A simulated run. Start it with `lockstep sim --plan FILE`; edit it at will.
version: 1
seed: 2647586069
profile: etcd
nodes: 5
safety: 60s
liveness: 33.8454s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 20
  entry_bytes: 200
  message_bytes: 300
  inflight: 8
  inflight_bytes: 300
  uncommitted_bytes: 5000
  read_retry_ticks: 1
  maintain_steps: 1
  snapshot_entries: 1000
  tail_entries: 50
  segment_bytes: 4096
  sessions_max: 8
network:
  latency_min: 50us
  latency_max: 1ms
  loss_ppm: 20000
  reorder_ppm: 200000
  reorder_max: 5ms
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 3
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 10s
  padding_every: 2
  forward: true
  controllers: 1
  etcd_watchers: 3
faults:
  - {at: 0s, for: 60s, do: cancel, ppm: 125000}
  - {at: 0s, for: 60s, do: break-forward, ppm: 62500}
  - {at: 2.042526s, for: 778.956ms, do: one-way, node: leader}
  - {at: 2.8482s, for: 818.009ms, do: pause, node: leader}
  - {at: 4.59043s, for: 1.515948s, do: disk-slow, node: "1", latency: 14.158ms}
  - {at: 4.59043s, for: 1.515948s, do: disk-slow, node: "2", latency: 8.424ms}
  - {at: 4.59043s, for: 1.515948s, do: disk-slow, node: "3", latency: 80.874ms}
  - {at: 4.59043s, for: 1.515948s, do: disk-slow, node: "4", latency: 89.001ms}
  - {at: 4.59043s, for: 1.515948s, do: disk-slow, node: "5", latency: 148.311ms}
  - {at: 4.89043s, for: 157.277ms, do: deaf, node: leader}
  - {at: 5.748515s, for: 379.007ms, do: isolate, node: leader}
  - {at: 10.403651s, when: logs-change, for: 788.513ms, do: pause, node: itself}
  - {at: 13.970673s, for: 2.02396s, do: disk-slow, node: "1", latency: 185.966ms}
  - {at: 15.555321s, for: 366.08ms, do: pause, node: leader}
  - {at: 55.060791s, for: 882.087ms, do: crash, node: leader}
operations:
  - {at: 1.973476s, client: 3, do: get-at, key: k6, target: leader, number: 294}
  - {at: 2.005293s, client: 1, do: get-at, key: k5, target: deposed, number: 219}
  - {at: 2.023336s, client: 2, do: put, key: k1, number: 116}
  - {at: 2.049226s, client: 1, do: delete, key: k2, target: leader, number: 33}
  - {at: 2.096059s, client: 3, do: delete, key: k4, target: leader, number: 276}
  - {at: 2.1548s, client: 3, do: put, key: k5, target: leader, number: 204}
  - {at: 2.225724s, client: 1, do: put-if-present, key: k5, number: 250}
  - {at: 2.263229s, client: 2, do: get-at, key: k6, target: leader, number: 220}
  - {at: 2.303096s, client: 2, do: get, key: k6, number: 386}
  - {at: 2.509854s, client: 1, do: get-at, key: k2, node: 5, number: 281}
  - {at: 2.524278s, client: 1, do: put, key: k7, target: leader, number: 165}
  - {at: 2.542635s, client: 3, do: put, key: k5, number: 381}
  - {at: 2.57987s, client: 3, do: swap, key: k6, target: leader, number: 184}
  - {at: 2.628357s, client: 1, do: swap, key: k6, target: leader, number: 295}
  - {at: 2.657832s, client: 1, do: delete, key: k8, target: leader, number: 214}
  - {at: 2.658656s, client: 3, do: get-at, key: k7, target: deposed, number: 147}
  - {at: 2.702211s, client: 1, do: put, key: k3, number: 102}
  - {at: 2.725725s, client: 2, do: put, key: k8, target: leader, number: 228}
  - {at: 2.745664s, client: 2, do: get-at, key: k8, target: deposed, number: 48}
  - {at: 2.939066s, client: 1, do: get-at, key: k1, target: deposed, number: 41}
  - {at: 2.988341s, client: 2, do: put, key: k3, target: leader, number: 13}
  - {at: 2.996818s, client: 1, do: put, key: k6, target: leader, number: 185}
  - {at: 3.180086s, client: 3, do: get-at, key: k6, target: deposed, number: 261}
  - {at: 3.362827s, client: 3, do: put, key: k6, number: 89}
  - {at: 3.370215s, client: 2, do: swap, key: k4, number: 52}
  - {at: 3.566596s, client: 2, do: get-at, key: k1, target: deposed, number: 57}
  - {at: 4.836851s, client: 1, do: get-at, key: k2, target: deposed, number: 349}
  - {at: 4.861418s, client: 1, do: delete, key: k1, number: 3}
  - {at: 4.923927s, client: 1, do: put-if-present, key: k6, number: 249}
  - {at: 4.932308s, client: 2, do: get-at, key: k3, target: leader, number: 284}
  - {at: 5.053997s, client: 1, do: get-at, key: k6, target: deposed, number: 231}
  - {at: 5.112208s, client: 3, do: past, number: 72}
  - {at: 5.173116s, client: 3, do: get, key: k6, number: 252}
  - {at: 5.180145s, client: 3, do: delete, key: k8, target: leader, number: 221}
  - {at: 5.185078s, client: 2, do: put, key: k8, target: leader, number: 216}
  - {at: 5.205193s, client: 1, do: get, key: k1, number: 77}
  - {at: 5.41134s, client: 2, do: get-at, key: k1, target: deposed, number: 302}
  - {at: 5.421113s, client: 3, do: swap, key: k5, number: 262}
  - {at: 5.511354s, client: 2, do: get-at, key: k4, target: deposed, number: 187}
  - {at: 5.528575s, client: 1, do: delete, key: k4, target: leader, number: 253}
  - {at: 5.55773s, client: 2, do: put, key: k1, target: leader, number: 332}
  - {at: 5.609308s, client: 3, do: get-at, key: k8, target: leader, number: 222}
  - {at: 5.640156s, client: 2, do: put, key: k7, number: 235}
  - {at: 5.7427s, client: 1, do: get-at, key: k3, target: leader, number: 195}
  - {at: 5.75992s, client: 2, do: delete, key: k5, target: leader, number: 96}
  - {at: 5.776107s, client: 2, do: put, key: k1, number: 137}
  - {at: 5.796648s, client: 3, do: get-at, key: k8, target: leader, number: 400}
  - {at: 5.811319s, client: 1, do: swap, key: k5, target: leader, number: 68}
  - {at: 5.861459s, client: 3, do: get-at, key: k2, target: deposed, number: 278}
  - {at: 5.879536s, client: 2, do: get, key: k2, number: 199}
  - {at: 5.953888s, client: 1, do: get, key: k3, number: 27}
  - {at: 10.047076s, client: 2, do: remove, node: 3, number: 405}
  - {at: 10.119482s, client: 2, do: get-at, key: k6, target: leader, number: 350}
  - {at: 10.136137s, client: 2, do: swap, key: k4, target: leader, number: 373}
  - {at: 10.151074s, client: 2, do: get-at, key: k2, target: leader, number: 334}
  - {at: 10.184627s, client: 2, do: remove, node: 5, number: 404}
  - {at: 10.208523s, client: 1, do: put, key: k3, target: leader, number: 196}
  - {at: 10.211597s, client: 1, do: put, key: k2, number: 122}
  - {at: 10.219013s, client: 1, do: put, key: k8, target: leader, number: 38}
  - {at: 10.287283s, client: 1, do: get-at, key: k4, target: deposed, number: 23}
  - {at: 10.323128s, client: 3, do: put, key: k5, target: leader, number: 193}
  - {at: 10.399736s, client: 2, do: remove, node: 2, number: 408}
  - {at: 10.461274s, client: 3, do: put, key: k5, target: leader, number: 35}
  - {at: 10.476497s, client: 1, do: remove, node: 4, number: 406}
  - {at: 10.498443s, client: 1, do: put, key: k5, number: 289}
  - {at: 10.514162s, client: 1, do: put-if-present, key: k1, number: 324}
  - {at: 10.518995s, client: 2, do: swap, key: k1, target: leader, number: 245}
  - {at: 10.530368s, client: 1, do: put, key: k1, number: 316}
  - {at: 10.547598s, client: 3, do: get-at, key: k7, target: leader, number: 211}
  - {at: 10.565975s, client: 2, do: get-at, key: k7, target: leader, number: 171}
  - {at: 10.569532s, client: 2, do: get-at, key: k7, node: 3, number: 34}
  - {at: 10.57478s, client: 2, do: put-if-present, key: k1, number: 248}
  - {at: 10.596062s, client: 3, do: put, key: k8, target: leader, number: 100}
  - {at: 10.613304s, client: 1, do: put, key: k8, target: leader, number: 101}
  - {at: 10.614912s, client: 3, do: remove, node: 1, number: 403}
  - {at: 10.622422s, client: 2, do: get-at, key: k6, target: deposed, number: 26}
  - {at: 10.629872s, client: 1, do: get, key: k2, number: 61}
  - {at: 10.651289s, client: 2, do: put, key: k8, number: 63}
  - {at: 10.685371s, client: 1, do: delete, key: k2, target: leader, number: 209}
  - {at: 10.717109s, client: 1, do: put, key: k8, number: 115}
  - {at: 10.750749s, client: 2, do: put, key: k7, number: 326}
  - {at: 10.751221s, client: 2, do: put, key: k6, number: 76}
  - {at: 10.763869s, client: 2, do: delete, key: k8, target: leader, number: 347}
  - {at: 10.7708s, client: 2, do: swap, key: k7, target: leader, number: 206}
  - {at: 10.791924s, client: 2, do: remove, node: 2, number: 402}
  - {at: 10.798866s, client: 3, do: swap, key: k6, target: leader, number: 5}
  - {at: 10.804987s, client: 1, do: put, key: k6, number: 130}
  - {at: 10.811491s, client: 3, do: get, key: k8, number: 224}
  - {at: 10.853811s, client: 2, do: put-if-present, key: k1, number: 179}
  - {at: 10.865135s, client: 3, do: put, key: k7, target: leader, number: 215}
  - {at: 10.883305s, client: 2, do: get-at, key: k2, target: deposed, number: 399}
  - {at: 10.913281s, client: 2, do: swap, key: k4, target: leader, number: 109}
  - {at: 10.938501s, client: 2, do: put-if-present, key: k7, target: leader, number: 275}
  - {at: 10.950165s, client: 1, do: put, key: k2, target: leader, number: 345}
  - {at: 11.00111s, client: 2, do: put-if-present, key: k4, number: 205}
  - {at: 11.008676s, client: 1, do: get, key: k4, number: 159}
  - {at: 11.014111s, client: 3, do: delete, key: k3, target: leader, number: 69}
  - {at: 11.01742s, client: 1, do: get-at, key: k2, target: deposed, number: 4}
  - {at: 11.034813s, client: 3, do: swap, key: k4, target: leader, number: 374}
  - {at: 11.040439s, client: 3, do: remove, node: 3, number: 407}
  - {at: 11.043473s, client: 1, do: put, key: k8, target: leader, number: 121}
  - {at: 11.117288s, client: 1, do: remove, node: 3, number: 401}
  - {at: 11.123798s, client: 2, do: get-at, key: k7, target: deposed, number: 353}
  - {at: 11.231501s, client: 3, do: get-at, key: k4, target: deposed, number: 93}
  - {at: 14.363853s, client: 3, do: put, key: k4, number: 241}
  - {at: 14.493652s, client: 3, do: swap, key: k7, number: 1}
  - {at: 24.648866s, client: 1, do: delete, key: k5, number: 364}
  - {at: 24.649028s, client: 2, do: put, key: k5, number: 384}
  - {at: 24.698509s, client: 2, do: put, key: k4, number: 60}
  - {at: 24.740429s, client: 3, do: put, key: k1, target: leader, number: 266}
  - {at: 24.772798s, client: 1, do: put, key: k5, target: leader, number: 2}
  - {at: 24.918957s, client: 3, do: get-at, key: k3, target: deposed, number: 117}
  - {at: 24.9648s, client: 1, do: get-at, key: k5, target: deposed, number: 142}
  - {at: 25.034346s, client: 1, do: get-at, key: k4, target: deposed, number: 87}
  - {at: 25.034348s, client: 3, do: put, key: k1, target: leader, number: 330}
  - {at: 25.058484s, client: 1, do: swap, key: k8, target: leader, number: 397}
  - {at: 25.080998s, client: 3, do: get, key: k4, number: 238}
  - {at: 25.490141s, client: 2, do: put, key: k3, target: leader, number: 163}
  - {at: 25.647227s, client: 1, do: get-at, key: k2, target: leader, number: 317}
  - {at: 25.69328s, client: 3, do: put, key: k7, target: leader, number: 157}
  - {at: 25.740438s, client: 2, do: swap, key: k8, number: 106}
  - {at: 25.912429s, client: 2, do: get, key: k5, number: 119}
  - {at: 26.881681s, client: 3, do: get-at, key: k7, target: leader, number: 312}
  - {at: 26.892382s, client: 3, do: get-at, key: k8, target: deposed, number: 299}
  - {at: 26.905186s, client: 2, do: put-if-present, key: k4, number: 355}
  - {at: 26.951838s, client: 1, do: get, key: k8, number: 8}
  - {at: 27.122844s, client: 2, do: put, key: k5, target: leader, number: 272}
  - {at: 27.123413s, client: 1, do: delete, key: k6, target: leader, number: 39}
  - {at: 27.138077s, client: 1, do: get-at, key: k1, node: 5, number: 99}
  - {at: 27.162123s, client: 3, do: put, key: k2, number: 178}
  - {at: 27.303825s, client: 1, do: get-at, key: k2, target: deposed, number: 292}
  - {at: 27.317192s, client: 1, do: put, key: k6, number: 84}
  - {at: 27.351455s, client: 1, do: get-at, key: k8, target: deposed, number: 107}
  - {at: 27.355103s, client: 2, do: put, key: k1, target: leader, number: 108}
  - {at: 27.38186s, client: 2, do: get-at, key: k3, target: deposed, number: 260}
  - {at: 27.408009s, client: 2, do: delete, key: k6, number: 377}
  - {at: 27.419477s, client: 2, do: put-if-present, key: k7, number: 271}
  - {at: 27.725525s, client: 3, do: get-at, key: k1, target: deposed, number: 257}
  - {at: 27.743756s, client: 1, do: put, key: k5, target: leader, number: 139}
  - {at: 28.010525s, client: 2, do: put, key: k1, target: leader, number: 71}
  - {at: 28.013995s, client: 2, do: put, key: k1, target: leader, number: 346}
  - {at: 28.029045s, client: 3, do: delete, key: k1, target: leader, number: 132}
  - {at: 28.277477s, client: 3, do: get-at, key: k1, target: leader, number: 296}
  - {at: 28.283909s, client: 1, do: put, key: k7, number: 286}
  - {at: 28.420073s, client: 2, do: past, number: 156}
  - {at: 30.760855s, client: 2, do: transfer, node: 5, number: 415}
  - {at: 31.286309s, client: 1, do: put, key: k3, number: 112}
  - {at: 31.296s, client: 1, do: swap, key: k2, number: 327}
  - {at: 31.299497s, client: 1, do: get-at, key: k8, target: leader, number: 191}
  - {at: 31.304797s, client: 1, do: delete, key: k7, number: 378}
  - {at: 31.305571s, client: 1, do: get, key: k7, number: 329}
  - {at: 31.309059s, client: 2, do: delete, key: k8, number: 391}
  - {at: 31.318496s, client: 2, do: swap, key: k1, number: 230}
  - {at: 31.332109s, client: 2, do: put-if-present, key: k5, target: leader, number: 333}
  - {at: 31.337836s, client: 1, do: get-at, key: k3, target: deposed, number: 151}
  - {at: 31.343063s, client: 3, do: put, key: k3, number: 85}
  - {at: 31.346685s, client: 1, do: get-at, key: k3, target: deposed, number: 352}
  - {at: 31.358881s, client: 3, do: get-at, key: k4, target: deposed, number: 308}
  - {at: 31.359493s, client: 1, do: get-at, key: k5, target: leader, number: 306}
  - {at: 31.373313s, client: 1, do: get-at, key: k4, target: deposed, number: 277}
  - {at: 31.373973s, client: 3, do: get-at, key: k5, node: 5, number: 55}
  - {at: 31.392058s, client: 2, do: get, key: k8, number: 300}
  - {at: 31.393999s, client: 2, do: put, key: k5, number: 304}
  - {at: 31.395772s, client: 2, do: put, key: k7, target: leader, number: 390}
  - {at: 31.397358s, client: 1, do: put, key: k6, target: leader, number: 11}
  - {at: 31.434007s, client: 3, do: put, key: k7, number: 338}
  - {at: 31.434496s, client: 1, do: get-at, key: k2, target: leader, number: 168}
  - {at: 31.449829s, client: 3, do: put, key: k1, number: 65}
  - {at: 31.464288s, client: 2, do: get-at, key: k7, target: deposed, number: 169}
  - {at: 31.47877s, client: 3, do: put-if-present, key: k8, target: leader, number: 236}
  - {at: 31.480345s, client: 1, do: get-at, key: k2, target: deposed, number: 274}
  - {at: 31.517718s, client: 1, do: get-at, key: k4, node: 4, number: 186}
  - {at: 31.528145s, client: 3, do: get-at, key: k1, target: leader, number: 213}
  - {at: 31.528436s, client: 1, do: put, key: k5, number: 375}
  - {at: 31.5292s, client: 2, do: put, key: k3, target: leader, number: 133}
  - {at: 31.530372s, client: 1, do: put, key: k7, number: 78}
  - {at: 31.539403s, client: 2, do: put-if-present, key: k6, number: 155}
  - {at: 31.545836s, client: 2, do: get-at, key: k8, target: deposed, number: 223}
  - {at: 31.554506s, client: 1, do: put, key: k2, target: leader, number: 337}
  - {at: 31.56265s, client: 3, do: swap, key: k6, target: leader, number: 126}
  - {at: 31.563628s, client: 2, do: get-at, key: k7, node: 1, number: 392}
  - {at: 31.576562s, client: 1, do: get, key: k4, number: 242}
  - {at: 31.578545s, client: 3, do: delete, key: k4, target: leader, number: 388}
  - {at: 33.693543s, client: 2, do: transfer, node: 4, number: 416}
  - {at: 34.218794s, client: 2, do: put-if-present, key: k4, target: leader, number: 180}
  - {at: 34.22356s, client: 2, do: get-at, key: k7, target: leader, number: 46}
  - {at: 34.224848s, client: 2, do: get-at, key: k1, node: 1, number: 67}
  - {at: 34.228694s, client: 3, do: swap, key: k2, number: 131}
  - {at: 34.231052s, client: 2, do: put, key: k5, number: 310}
  - {at: 34.234074s, client: 1, do: put, key: k1, target: leader, number: 365}
  - {at: 34.259s, client: 1, do: put, key: k8, number: 98}
  - {at: 34.260569s, client: 2, do: put, key: k4, number: 174}
  - {at: 34.276894s, client: 3, do: put, key: k5, number: 217}
  - {at: 34.283755s, client: 3, do: put, key: k2, target: leader, number: 29}
  - {at: 34.285843s, client: 1, do: get-at, key: k1, target: leader, number: 359}
  - {at: 34.323588s, client: 2, do: put-if-present, key: k8, number: 177}
  - {at: 34.324484s, client: 1, do: put-if-present, key: k8, number: 351}
  - {at: 34.336476s, client: 2, do: put, key: k8, target: leader, number: 150}
  - {at: 34.359126s, client: 3, do: get, key: k2, number: 15}
  - {at: 34.365097s, client: 1, do: put, key: k8, target: leader, number: 125}
  - {at: 34.384121s, client: 2, do: get, key: k5, number: 291}
  - {at: 34.388693s, client: 1, do: delete, key: k4, number: 97}
  - {at: 34.396212s, client: 2, do: get-at, key: k5, target: leader, number: 202}
  - {at: 34.398829s, client: 3, do: delete, key: k2, number: 14}
  - {at: 34.403976s, client: 2, do: get-at, key: k5, target: leader, number: 335}
  - {at: 34.406836s, client: 3, do: swap, key: k5, number: 321}
  - {at: 34.407927s, client: 2, do: put, key: k1, number: 183}
  - {at: 34.418512s, client: 1, do: get-at, key: k3, target: leader, number: 379}
  - {at: 34.421216s, client: 1, do: put, key: k2, number: 82}
  - {at: 34.442078s, client: 2, do: put, key: k1, target: leader, number: 42}
  - {at: 34.446461s, client: 3, do: put, key: k6, target: leader, number: 30}
  - {at: 34.447208s, client: 1, do: put, key: k5, number: 394}
  - {at: 34.45685s, client: 1, do: get-at, key: k4, target: deposed, number: 259}
  - {at: 34.458809s, client: 3, do: get-at, key: k5, target: leader, number: 118}
  - {at: 34.466779s, client: 3, do: get-at, key: k4, target: leader, number: 331}
  - {at: 34.471729s, client: 2, do: put-if-present, key: k3, target: leader, number: 50}
  - {at: 34.4729s, client: 2, do: get-at, key: k7, target: deposed, number: 45}
  - {at: 34.474052s, client: 3, do: get-at, key: k4, target: deposed, number: 398}
  - {at: 34.486513s, client: 3, do: put, key: k8, number: 62}
  - {at: 39.852373s, client: 1, do: put, key: k7, number: 342}
  - {at: 39.873637s, client: 1, do: put, key: k4, target: leader, number: 303}
  - {at: 39.882451s, client: 1, do: get-at, key: k2, target: deposed, number: 140}
  - {at: 39.88331s, client: 3, do: put, key: k2, target: leader, number: 75}
  - {at: 39.901972s, client: 1, do: get, key: k5, number: 88}
  - {at: 39.910905s, client: 2, do: put, key: k2, target: leader, number: 110}
  - {at: 39.975779s, client: 3, do: put, key: k6, target: leader, number: 74}
  - {at: 39.997264s, client: 2, do: get-at, key: k5, target: leader, number: 152}
  - {at: 40.002883s, client: 2, do: get-at, key: k2, target: deposed, number: 356}
  - {at: 40.041785s, client: 3, do: delete, key: k6, number: 105}
  - {at: 40.095558s, client: 2, do: get-at, key: k1, target: leader, number: 285}
  - {at: 40.128658s, client: 2, do: put, key: k5, target: leader, number: 287}
  - {at: 40.132498s, client: 3, do: swap, key: k1, target: leader, number: 182}
  - {at: 40.206756s, client: 1, do: delete, key: k7, target: leader, number: 81}
  - {at: 40.211562s, client: 1, do: get-at, key: k1, target: deposed, number: 90}
  - {at: 40.233785s, client: 1, do: get-at, key: k4, target: deposed, number: 305}
  - {at: 40.258371s, client: 3, do: get-at, key: k3, target: deposed, number: 40}
  - {at: 40.276497s, client: 3, do: get-at, key: k5, target: leader, number: 273}
  - {at: 40.279775s, client: 3, do: get-at, key: k1, target: deposed, number: 360}
  - {at: 40.403232s, client: 3, do: get-at, key: k8, node: 2, number: 301}
  - {at: 40.448602s, client: 1, do: put, key: k7, number: 114}
  - {at: 40.508992s, client: 1, do: get-at, key: k3, target: leader, number: 290}
  - {at: 40.598603s, client: 2, do: put, key: k8, target: leader, number: 343}
  - {at: 40.605192s, client: 1, do: put, key: k1, number: 389}
  - {at: 40.614124s, client: 3, do: swap, key: k2, target: leader, number: 43}
  - {at: 40.67278s, client: 3, do: put, key: k2, target: leader, number: 56}
  - {at: 40.689582s, client: 1, do: get-at, key: k1, target: deposed, number: 237}
  - {at: 40.966337s, client: 2, do: get-at, key: k5, target: deposed, number: 6}
  - {at: 41.032611s, client: 2, do: get-at, key: k5, target: leader, number: 145}
  - {at: 41.053193s, client: 3, do: put-if-present, key: k4, number: 340}
  - {at: 41.086847s, client: 1, do: put, key: k7, number: 369}
  - {at: 41.092404s, client: 3, do: put, key: k2, number: 264}
  - {at: 41.147175s, client: 3, do: put, key: k8, number: 307}
  - {at: 41.194866s, client: 1, do: get-at, key: k3, target: deposed, number: 86}
  - {at: 41.207473s, client: 2, do: put-if-present, key: k1, number: 181}
  - {at: 41.226425s, client: 3, do: get-at, key: k8, target: deposed, number: 255}
  - {at: 41.234247s, client: 2, do: get, key: k2, number: 120}
  - {at: 41.235591s, client: 3, do: get, key: k1, number: 328}
  - {at: 41.380843s, client: 1, do: get-at, key: k8, target: deposed, number: 80}
  - {at: 41.432659s, client: 1, do: put, key: k2, number: 123}
  - {at: 41.480325s, client: 1, do: get-at, key: k4, node: 2, number: 207}
  - {at: 41.522562s, client: 2, do: put, key: k3, target: leader, number: 363}
  - {at: 41.631827s, client: 2, do: put, key: k6, number: 36}
  - {at: 41.643393s, client: 3, do: put, key: k2, number: 134}
  - {at: 41.688837s, client: 2, do: put-if-present, key: k6, target: leader, number: 382}
  - {at: 41.695957s, client: 3, do: put, key: k2, target: leader, number: 311}
  - {at: 41.704766s, client: 1, do: get-at, key: k8, target: leader, number: 170}
  - {at: 41.789045s, client: 2, do: get-at, key: k2, target: leader, number: 203}
  - {at: 41.829537s, client: 3, do: put, key: k7, number: 91}
  - {at: 45.100577s, client: 2, do: remove, node: 1, number: 417}
  - {at: 45.233229s, client: 3, do: get, key: k7, number: 59}
  - {at: 45.244565s, client: 1, do: delete, key: k8, target: leader, number: 357}
  - {at: 45.268159s, client: 2, do: put, key: k4, target: leader, number: 54}
  - {at: 45.315236s, client: 3, do: delete, key: k1, number: 232}
  - {at: 45.31857s, client: 1, do: get-at, key: k4, target: deposed, number: 380}
  - {at: 45.321126s, client: 1, do: swap, key: k8, target: leader, number: 64}
  - {at: 45.345548s, client: 2, do: get-at, key: k3, target: leader, number: 138}
  - {at: 45.366805s, client: 2, do: delete, key: k6, number: 153}
  - {at: 45.382961s, client: 2, do: remove, node: 1, number: 418}
  - {at: 45.411931s, client: 1, do: swap, key: k2, number: 318}
  - {at: 45.47592s, client: 2, do: swap, key: k4, target: leader, number: 148}
  - {at: 45.485557s, client: 3, do: delete, key: k5, target: leader, number: 208}
  - {at: 45.530535s, client: 2, do: put-if-present, key: k8, number: 70}
  - {at: 45.540402s, client: 1, do: get-at, key: k5, node: 1, number: 372}
  - {at: 45.580084s, client: 2, do: get-at, key: k7, target: leader, number: 210}
  - {at: 45.631265s, client: 1, do: put, key: k3, target: leader, number: 226}
  - {at: 45.632037s, client: 3, do: put, key: k1, number: 225}
  - {at: 45.634176s, client: 3, do: put, key: k4, number: 129}
  - {at: 45.665963s, client: 3, do: get-at, key: k3, target: deposed, number: 17}
  - {at: 45.671586s, client: 3, do: get-at, key: k3, target: leader, number: 246}
  - {at: 45.679279s, client: 2, do: swap, key: k3, target: leader, number: 341}
  - {at: 45.765056s, client: 1, do: delete, key: k2, number: 37}
  - {at: 45.773284s, client: 1, do: put, key: k5, target: leader, number: 79}
  - {at: 45.832651s, client: 3, do: swap, key: k1, number: 282}
  - {at: 45.835623s, client: 3, do: remove, node: 5, number: 419}
  - {at: 45.836128s, client: 3, do: get, key: k8, number: 387}
  - {at: 45.843302s, client: 1, do: put, key: k2, target: leader, number: 270}
  - {at: 45.912411s, client: 2, do: put, key: k8, number: 189}
  - {at: 45.91337s, client: 3, do: get, key: k7, number: 267}
  - {at: 45.959805s, client: 2, do: put, key: k4, target: leader, number: 20}
  - {at: 46.11514s, client: 1, do: get-at, key: k7, target: deposed, number: 344}
  - {at: 46.165615s, client: 2, do: put, key: k5, target: leader, number: 92}
  - {at: 46.270118s, client: 3, do: delete, key: k1, number: 315}
  - {at: 46.314432s, client: 1, do: put, key: k3, number: 136}
  - {at: 46.371174s, client: 2, do: get-at, key: k7, target: deposed, number: 293}
  - {at: 46.375729s, client: 1, do: get-at, key: k6, target: deposed, number: 172}
  - {at: 46.38496s, client: 3, do: get, key: k3, number: 154}
  - {at: 46.393002s, client: 3, do: get-at, key: k1, target: leader, number: 254}
  - {at: 46.410946s, client: 3, do: put, key: k8, target: leader, number: 143}
  - {at: 46.413051s, client: 1, do: put, key: k1, number: 83}
  - {at: 49.936305s, client: 1, do: transfer, node: 3, number: 420}
  - {at: 50.4642s, client: 1, do: get, key: k7, number: 339}
  - {at: 50.485037s, client: 1, do: get-at, key: k2, target: deposed, number: 53}
  - {at: 50.486977s, client: 2, do: past, number: 251}
  - {at: 50.490314s, client: 2, do: delete, key: k8, number: 18}
  - {at: 50.52354s, client: 1, do: get-at, key: k5, target: deposed, number: 95}
  - {at: 50.553565s, client: 1, do: put-if-present, key: k3, number: 336}
  - {at: 50.562475s, client: 3, do: delete, key: k3, number: 247}
  - {at: 50.595313s, client: 3, do: get-at, key: k4, target: deposed, number: 258}
  - {at: 50.607408s, client: 2, do: get-at, key: k5, target: deposed, number: 358}
  - {at: 50.61899s, client: 1, do: get, key: k5, number: 146}
  - {at: 50.636424s, client: 3, do: put, key: k5, target: leader, number: 12}
  - {at: 50.649311s, client: 3, do: put-if-present, key: k7, target: leader, number: 263}
  - {at: 50.668261s, client: 3, do: swap, key: k7, number: 297}
  - {at: 50.668587s, client: 3, do: get-at, key: k6, target: deposed, number: 158}
  - {at: 50.674327s, client: 1, do: put-if-present, key: k5, number: 376}
  - {at: 50.694411s, client: 3, do: get-at, key: k1, target: deposed, number: 197}
  - {at: 50.702378s, client: 3, do: get, key: k4, number: 229}
  - {at: 50.706173s, client: 3, do: get-at, key: k3, target: leader, number: 288}
  - {at: 50.717532s, client: 3, do: get-at, key: k1, node: 4, number: 325}
  - {at: 50.75268s, client: 1, do: put, key: k1, target: leader, number: 240}
  - {at: 50.760617s, client: 2, do: put, key: k1, target: leader, number: 128}
  - {at: 50.767132s, client: 3, do: put, key: k4, target: leader, number: 44}
  - {at: 50.806834s, client: 3, do: swap, key: k6, target: leader, number: 198}
  - {at: 50.808324s, client: 2, do: swap, key: k6, number: 396}
  - {at: 50.813485s, client: 3, do: get-at, key: k4, target: deposed, number: 94}
  - {at: 50.819561s, client: 1, do: get, key: k1, number: 233}
  - {at: 50.821721s, client: 3, do: get-at, key: k7, target: deposed, number: 47}
  - {at: 50.835288s, client: 3, do: get-at, key: k3, target: deposed, number: 320}
  - {at: 50.8405s, client: 3, do: get-at, key: k2, target: deposed, number: 124}
  - {at: 50.845383s, client: 3, do: put, key: k4, target: leader, number: 25}
  - {at: 50.851085s, client: 2, do: get-at, key: k2, target: deposed, number: 280}
  - {at: 50.863254s, client: 2, do: put, key: k6, number: 127}
  - {at: 54.563285s, client: 1, do: put, key: k3, number: 361}
  - {at: 54.643621s, client: 3, do: put, key: k2, target: leader, number: 239}
  - {at: 54.650821s, client: 3, do: get-at, key: k7, target: deposed, number: 368}
  - {at: 54.718012s, client: 1, do: get-at, key: k3, node: 4, number: 111}
  - {at: 54.73019s, client: 1, do: put, key: k6, target: leader, number: 32}
  - {at: 54.730792s, client: 3, do: put-if-present, key: k3, target: leader, number: 135}
  - {at: 54.817325s, client: 3, do: get, key: k4, number: 58}
  - {at: 54.828562s, client: 3, do: delete, key: k5, target: leader, number: 283}
  - {at: 54.842573s, client: 1, do: put, key: k7, target: leader, number: 243}
  - {at: 54.889386s, client: 2, do: get-at, key: k6, node: 5, number: 354}
  - {at: 54.902873s, client: 2, do: get-at, key: k5, target: leader, number: 10}
  - {at: 54.914611s, client: 2, do: get-at, key: k1, target: deposed, number: 393}
  - {at: 54.970572s, client: 3, do: delete, key: k7, target: leader, number: 162}
  - {at: 55.112574s, client: 2, do: get-at, key: k5, target: leader, number: 175}
  - {at: 55.129341s, client: 2, do: get-at, key: k7, target: leader, number: 7}
  - {at: 55.154548s, client: 2, do: get, key: k6, number: 322}
  - {at: 55.173702s, client: 1, do: put-if-present, key: k3, target: leader, number: 21}
  - {at: 55.214601s, client: 2, do: put, key: k3, target: leader, number: 160}
  - {at: 55.272138s, client: 2, do: put, key: k8, target: leader, number: 244}
  - {at: 55.436778s, client: 3, do: get, key: k2, number: 188}
  - {at: 55.499566s, client: 1, do: swap, key: k2, target: leader, number: 28}
  - {at: 55.550032s, client: 3, do: put, key: k1, target: leader, number: 314}
  - {at: 55.723042s, client: 1, do: delete, key: k6, target: leader, number: 19}
  - {at: 55.792647s, client: 1, do: put, key: k1, number: 103}
  - {at: 55.822205s, client: 2, do: swap, key: k1, target: leader, number: 265}
