# With the bug vote-answered-early of sim/bugs (a vote is given before it is durable)
# this life fails the check "durability".
version: 1
seed: 211
profile: standard
nodes: 5
safety: 31.289s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 2
  request_ticks: 50
  entry_bytes: 2000
  entry_commands: 3
  inflight: 2
  read_retry_ticks: 1
  maintain_steps: 4
  snapshot_entries: 100
  snapshot_bytes: 500
  tail_entries: 1000
  segment_bytes: 4096
  sessions_max: 3
network:
  latency_min: 500us
  latency_max: 20ms
  loss_ppm: 20000
  duplicate_ppm: 20000
  reorder_max: 5ms
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 3
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 2s
faults:
  - {at: 1.170276s, for: 9.682415s, do: replay, ppm: 200000}
  - {at: 1.549385s, for: 5.126546s, do: crash-at, node: "3", op: rename, nth: 1}
  - {at: 7.705595s, for: 172.16ms, do: crash, node: leader}
  - {at: 9.573608s, for: 316.469ms, do: pause, node: "4"}
  - {at: 10.389162s, for: 1.564492s, do: disk-full, node: leader}
  - {at: 14.598149s, for: 6.065151s, do: crash, node: "1"}
  - {at: 16.297257s, for: 18.768ms, do: flap, node: leader, period: 1.782892s}
  - {at: 18.638316s, for: 5.158445s, do: disk-error, node: follower, nth: 3}
  - {at: 19.808123s, for: 2.905495s, do: storm, node: rising, period: 1.142678s}
  - {at: 20.841228s, for: 1.228772s, do: partition, groups: [[4], [1, 2, 3, 5]]}
  - {at: 22.151586s, for: 95.255ms, do: rot, node: any, part: end}
  - {at: 24.709042s, for: 2.594857s, do: slow, node: follower, latency: 19.155ms}
  - {at: 31.168448s, for: 60.036ms, do: stop, node: leader}
operations:
  - {at: 44.165ms, client: 3, do: put, key: k2, number: 72}
  - {at: 180.733ms, client: 2, do: put-if-absent, key: k4, number: 54}
  - {at: 243.664ms, client: 2, do: put-if-absent, key: k2, number: 53}
  - {at: 317.829ms, client: 1, do: delete-swap, key: k3, number: 376}
  - {at: 555.243ms, client: 3, do: get-at, key: k4, node: 2, number: 235}
  - {at: 597.032ms, client: 3, do: put-if-absent, key: k2, number: 148}
  - {at: 632.36ms, client: 1, do: get-at, key: k3, node: 1, number: 109}
  - {at: 764.81ms, client: 1, do: get, key: k2, number: 314}
  - {at: 888.282ms, client: 1, do: put-if-absent, key: k3, number: 267}
  - {at: 1.120258s, client: 3, do: put-if-absent, key: k4, number: 355}
  - {at: 1.295794s, client: 2, do: put-if-absent, key: k2, number: 219}
  - {at: 1.364689s, client: 2, do: get-stale, key: k2, node: 3, number: 93}
  - {at: 1.651318s, client: 1, do: put, key: k4, number: 189}
  - {at: 1.77524s, client: 2, do: get, key: k4, number: 37}
  - {at: 1.928267s, client: 2, do: put-if-absent, key: k3, number: 122}
  - {at: 1.97911s, client: 3, do: put-if-absent, key: k3, number: 10}
  - {at: 2.15795s, client: 2, do: put-if-absent, key: k2, number: 325}
  - {at: 2.243218s, client: 2, do: get-stale, key: k3, node: 1, number: 382}
  - {at: 2.526831s, client: 2, do: put, key: k3, number: 317}
  - {at: 2.540101s, client: 3, do: put, key: k3, number: 188}
  - {at: 3.284157s, client: 2, do: get-at, key: k2, node: 3, number: 323}
  - {at: 3.335134s, client: 3, do: put, key: k4, number: 176}
  - {at: 3.383205s, client: 2, do: put-if-present, key: k2, number: 181}
  - {at: 3.837016s, client: 2, do: put-if-absent, key: k4, number: 18}
  - {at: 4.017722s, client: 3, do: put-if-absent, key: k3, number: 12}
  - {at: 4.097115s, client: 2, do: put, key: k3, number: 168}
  - {at: 4.26634s, client: 3, do: get-stale, key: k3, node: 3, number: 48}
  - {at: 4.333247s, client: 2, do: put, key: k4, number: 322}
  - {at: 4.761251s, client: 1, do: delete-swap, key: k1, number: 38}
  - {at: 4.783878s, client: 1, do: get-at, key: k2, node: 3, number: 237}
  - {at: 5.337419s, client: 2, do: delete-swap, key: k3, number: 299}
  - {at: 5.476642s, client: 2, do: put-if-absent, key: k3, number: 24}
  - {at: 6.144494s, client: 1, do: put-if-absent, key: k2, number: 364}
  - {at: 6.291951s, client: 2, do: put-if-present, key: k4, number: 346}
  - {at: 6.450455s, client: 2, do: get-at, key: k3, node: 1, number: 243}
  - {at: 6.928388s, client: 1, do: get-stale, key: k1, node: 2, number: 216}
  - {at: 7.216577s, client: 3, do: get, key: k2, number: 391}
  - {at: 7.519245s, client: 3, do: get-at, key: k4, node: 5, number: 151}
  - {at: 7.629305s, client: 2, do: put, key: k1, number: 28}
  - {at: 7.62932s, client: 2, do: put, key: k4, number: 281}
  - {at: 7.82441s, client: 2, do: get, key: k3, number: 103}
  - {at: 7.850412s, client: 3, do: get-at, key: k4, node: 2, number: 261}
  - {at: 8.182065s, client: 1, do: put, key: k3, number: 146}
  - {at: 8.182329s, client: 2, do: get-stale, key: k2, node: 2, number: 197}
  - {at: 8.384625s, client: 2, do: put, key: k2, number: 335}
  - {at: 8.543686s, client: 2, do: get, key: k2, number: 64}
  - {at: 8.588921s, client: 1, do: put, key: k4, number: 192}
  - {at: 8.828175s, client: 2, do: put, key: k3, number: 149}
  - {at: 9.03304s, client: 2, do: put, key: k2, number: 296}
  - {at: 9.217184s, client: 3, do: put, key: k4, number: 39}
  - {at: 9.330052s, client: 3, do: put, key: k3, number: 25}
  - {at: 9.550901s, client: 3, do: put, key: k1, number: 193}
  - {at: 9.757745s, client: 3, do: put-if-absent, key: k1, number: 379}
  - {at: 9.998745s, client: 2, do: put, key: k2, number: 129}
  - {at: 10.121942s, client: 2, do: put-if-absent, key: k4, number: 293}
  - {at: 10.20745s, client: 3, do: get-stale, key: k4, node: 1, number: 11}
  - {at: 10.289107s, client: 3, do: get-at, key: k3, node: 5, number: 126}
  - {at: 10.378839s, client: 1, do: put, key: k4, number: 3}
  - {at: 10.586054s, client: 2, do: get-stale, key: k2, node: 3, number: 213}
  - {at: 10.77413s, client: 1, do: put, key: k3, number: 2}
  - {at: 10.850891s, client: 1, do: put-if-absent, key: k4, number: 142}
  - {at: 10.871325s, client: 3, do: put-if-absent, key: k2, number: 341}
  - {at: 10.91347s, client: 1, do: get-stale, key: k2, node: 5, number: 68}
  - {at: 11.030095s, client: 2, do: put-if-present, key: k1, number: 83}
  - {at: 11.069632s, client: 3, do: put-if-absent, key: k3, number: 56}
  - {at: 11.198886s, client: 2, do: put, key: k4, number: 123}
  - {at: 11.397938s, client: 1, do: put, key: k1, number: 384}
  - {at: 11.670083s, client: 2, do: put, key: k4, number: 321}
  - {at: 11.76418s, client: 2, do: put, key: k3, number: 159}
  - {at: 12.906536s, client: 3, do: get-stale, key: k4, node: 5, number: 390}
  - {at: 12.930455s, client: 1, do: get-stale, key: k1, node: 2, number: 145}
  - {at: 13.005138s, client: 2, do: put, key: k1, number: 365}
  - {at: 13.024171s, client: 3, do: put-if-absent, key: k3, number: 287}
  - {at: 13.482442s, client: 3, do: put-if-absent, key: k4, number: 280}
  - {at: 13.537378s, client: 1, do: put-if-present, key: k1, number: 366}
  - {at: 13.828398s, client: 1, do: put-if-present, key: k4, number: 262}
  - {at: 14.06397s, client: 2, do: get-stale, key: k3, node: 5, number: 320}
  - {at: 14.11946s, client: 3, do: get-at, key: k1, node: 3, number: 190}
  - {at: 14.149299s, client: 3, do: put, key: k4, number: 35}
  - {at: 14.55989s, client: 1, do: get-stale, key: k2, node: 4, number: 372}
  - {at: 14.742022s, client: 2, do: put, key: k3, number: 380}
  - {at: 14.870976s, client: 3, do: get-at, key: k3, node: 3, number: 29}
  - {at: 15.088712s, client: 2, do: put-if-absent, key: k1, number: 194}
  - {at: 15.094265s, client: 3, do: get, key: k4, number: 183}
  - {at: 15.131519s, client: 1, do: put-if-absent, key: k3, number: 9}
  - {at: 15.152996s, client: 2, do: get, key: k4, number: 77}
  - {at: 15.212746s, client: 1, do: get-at, key: k2, node: 2, number: 327}
  - {at: 15.282899s, client: 1, do: get-at, key: k3, node: 2, number: 290}
  - {at: 15.293184s, client: 2, do: get-stale, key: k4, node: 4, number: 178}
  - {at: 15.532183s, client: 3, do: get-at, key: k1, node: 5, number: 63}
  - {at: 15.664146s, client: 3, do: put, key: k4, number: 91}
  - {at: 15.711202s, client: 1, do: get-at, key: k1, node: 1, number: 263}
  - {at: 16.014939s, client: 1, do: put, key: k4, number: 89}
  - {at: 16.610899s, client: 3, do: put-if-present, key: k3, number: 163}
  - {at: 17.937066s, client: 3, do: get-stale, key: k2, node: 2, number: 288}
  - {at: 18.27961s, client: 2, do: delete-swap, key: k1, number: 20}
  - {at: 18.408312s, client: 2, do: get-stale, key: k4, node: 4, number: 147}
  - {at: 18.427265s, client: 3, do: put-if-absent, key: k1, number: 46}
  - {at: 18.636567s, client: 1, do: put-if-absent, key: k3, number: 116}
  - {at: 18.725285s, client: 3, do: put-if-absent, key: k1, number: 259}
  - {at: 18.887237s, client: 1, do: put-if-absent, key: k2, number: 47}
  - {at: 19.032778s, client: 2, do: put, key: k2, number: 153}
  - {at: 19.410919s, client: 2, do: get-at, key: k4, node: 4, number: 152}
  - {at: 19.451138s, client: 1, do: put, key: k3, number: 34}
  - {at: 20.052107s, client: 3, do: put-if-absent, key: k1, number: 302}
  - {at: 20.253882s, client: 2, do: put, key: k2, number: 138}
  - {at: 20.265997s, client: 2, do: get-stale, key: k1, node: 2, number: 124}
  - {at: 20.941418s, client: 1, do: put-if-present, key: k2, number: 96}
  - {at: 21.005007s, client: 2, do: get-at, key: k2, node: 1, number: 398}
  - {at: 21.031743s, client: 2, do: put-if-absent, key: k3, number: 157}
  - {at: 21.85491s, client: 3, do: put, key: k2, number: 128}
  - {at: 21.933192s, client: 3, do: get-stale, key: k1, node: 1, number: 33}
  - {at: 22.002726s, client: 1, do: get, key: k2, number: 175}
  - {at: 22.096089s, client: 2, do: get-stale, key: k2, node: 4, number: 127}
  - {at: 22.112259s, client: 2, do: get-at, key: k4, node: 3, number: 271}
  - {at: 22.399041s, client: 2, do: get, key: k3, number: 241}
  - {at: 22.399204s, client: 1, do: put-if-present, key: k4, number: 238}
  - {at: 22.473226s, client: 2, do: put, key: k1, number: 52}
  - {at: 22.582889s, client: 2, do: get-at, key: k1, node: 3, number: 36}
  - {at: 22.639099s, client: 3, do: get-at, key: k2, node: 5, number: 277}
  - {at: 22.674264s, client: 2, do: put, key: k1, number: 227}
  - {at: 22.788116s, client: 1, do: get, key: k4, number: 225}
  - {at: 22.794018s, client: 2, do: put, key: k1, number: 179}
  - {at: 22.807739s, client: 2, do: delete-swap, key: k4, number: 65}
  - {at: 22.840585s, client: 1, do: get-at, key: k4, node: 5, number: 50}
  - {at: 23.015697s, client: 1, do: put, key: k3, number: 132}
  - {at: 23.342434s, client: 1, do: get-stale, key: k4, node: 3, number: 377}
  - {at: 23.349947s, client: 2, do: get-at, key: k1, node: 1, number: 201}
  - {at: 23.403101s, client: 2, do: put-if-absent, key: k3, number: 311}
  - {at: 23.447551s, client: 1, do: put, key: k1, number: 252}
  - {at: 23.487203s, client: 2, do: get-stale, key: k4, node: 4, number: 222}
  - {at: 23.514962s, client: 3, do: get, key: k4, number: 101}
  - {at: 23.530803s, client: 2, do: put-if-absent, key: k3, number: 292}
  - {at: 23.615068s, client: 2, do: get-stale, key: k1, node: 5, number: 27}
  - {at: 23.665725s, client: 1, do: put-if-absent, key: k2, number: 31}
  - {at: 23.894156s, client: 1, do: get, key: k1, number: 236}
  - {at: 23.89594s, client: 3, do: get-stale, key: k1, node: 5, number: 180}
  - {at: 23.917252s, client: 3, do: put-if-absent, key: k4, number: 71}
  - {at: 24.350166s, client: 1, do: get, key: k4, number: 388}
  - {at: 24.368793s, client: 3, do: put-if-absent, key: k1, number: 394}
  - {at: 24.406172s, client: 3, do: get-stale, key: k2, node: 4, number: 15}
  - {at: 24.558142s, client: 2, do: get-at, key: k1, node: 5, number: 308}
  - {at: 24.574742s, client: 1, do: put-if-absent, key: k2, number: 78}
  - {at: 24.665605s, client: 1, do: delete-swap, key: k1, number: 208}
  - {at: 24.674336s, client: 1, do: put-if-absent, key: k3, number: 121}
  - {at: 24.909147s, client: 1, do: put, key: k4, number: 304}
  - {at: 25.157805s, client: 1, do: get-stale, key: k3, node: 3, number: 160}
  - {at: 25.28706s, client: 1, do: put, key: k1, number: 199}
  - {at: 25.501237s, client: 3, do: get-stale, key: k1, node: 2, number: 44}
  - {at: 25.806802s, client: 2, do: put, key: k1, number: 324}
  - {at: 26.245309s, client: 1, do: get-at, key: k1, node: 3, number: 310}
  - {at: 26.507094s, client: 3, do: get-at, key: k4, node: 5, number: 274}
  - {at: 26.586379s, client: 2, do: get-stale, key: k2, node: 1, number: 297}
  - {at: 26.827243s, client: 3, do: put-if-absent, key: k1, number: 57}
  - {at: 26.928935s, client: 1, do: get, key: k2, number: 249}
  - {at: 27.050448s, client: 2, do: put, key: k1, number: 399}
  - {at: 27.811761s, client: 1, do: put-if-absent, key: k4, number: 220}
  - {at: 27.952118s, client: 1, do: get-stale, key: k1, node: 1, number: 136}
  - {at: 27.976336s, client: 2, do: put, key: k2, number: 7}
  - {at: 27.986455s, client: 2, do: delete-swap, key: k2, number: 169}
  - {at: 28.161003s, client: 1, do: put-if-absent, key: k3, number: 231}
  - {at: 28.370785s, client: 3, do: put-if-absent, key: k1, number: 209}
  - {at: 29.165847s, client: 3, do: put, key: k1, number: 1}
  - {at: 29.200354s, client: 1, do: delete-swap, key: k1, number: 331}
  - {at: 29.238076s, client: 2, do: put, key: k1, number: 330}
  - {at: 29.316117s, client: 1, do: delete-swap, key: k1, number: 88}
  - {at: 29.589584s, client: 3, do: put, key: k4, number: 284}
  - {at: 29.731279s, client: 3, do: get-stale, key: k3, node: 1, number: 155}
  - {at: 29.79643s, client: 1, do: put, key: k3, number: 313}
  - {at: 30.349858s, client: 3, do: put-if-absent, key: k1, number: 353}
  - {at: 30.625418s, client: 2, do: put, key: k4, number: 134}
  - {at: 30.839894s, client: 2, do: put, key: k3, number: 295}
  - {at: 31.022122s, client: 1, do: get-stale, key: k3, node: 3, number: 392}
  - {at: 31.119717s, client: 3, do: get-at, key: k2, node: 4, number: 342}
