# Once showed: a check did not expect that damage can look like a newer format.
version: 1
seed: 3964842735
profile: standard
nodes: 4
spares: 1
safety: 46.837s
liveness: 132.659s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  entry_commands: 1
  message_bytes: 1
  inflight: 1
  pending: 2
  snapshot_entries: 1000
  snapshot_bytes: 500
  tail_entries: 1
  segment_bytes: 65536
  lease_reads: true
network:
  latency_min: 50us
  latency_max: 20ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 10ms
clients:
  count: 16
  pipeline: 8
  sessions: false
  attempt: 500ms
  deadline: 5s
  forward: true
faults:
  - {at: 0s, for: 46.837s, do: cancel, ppm: 125000}
  - {at: 0s, for: 46.837s, do: break-forward, ppm: 62500}
  - {at: 0s, for: 45s, do: drift, node: "1", ppm: 60000}
  - {at: 0s, for: 45s, do: drift, node: "2", ppm: 60000}
  - {at: 0s, for: 45s, do: drift, node: "3", ppm: 60000}
  - {at: 0s, for: 45s, do: drift, node: "4", ppm: 60000}
  - {at: 1.472066592s, for: 39ms, do: rot, node: "1", part: tail}
  - {at: 1.281823s, for: 13.928726s, do: no-descriptors, node: "1"}
  - {at: 3.255874s, for: 626ms, do: crash-at, node: "2", op: sync, nth: 1}
  - {at: 6.190136s, for: 631.702ms, do: crash-all}
  - {at: 10.610014s, for: 4.81686s, do: freeze, node: rising}
  - {at: 11.912582s, do: rot, node: follower, part: end}
  - {at: 13.354365s, for: 1.622s, do: isolate, node: "2"}
  - {at: 14.801859s, for: 2.885267s, do: isolate, node: "4"}
  - {at: 15.845887068s, for: 1.556004s, do: stop, node: "2"}
  - {at: 16.768093s, for: 636.775ms, do: crash, node: "1"}
  - {at: 18.282693s, for: 214ms, do: deaf, node: "3"}
  - {at: 18.749215s, for: 2.542406s, do: crash, node: "3"}
  - {at: 18.799545s, for: 1.358s, do: isolate, node: "5"}
  - {at: 19.759137s, for: 162ms, do: crash-at, node: "2", op: persisted, nth: 2}
  - {at: 20.810782s, for: 212ms, do: isolate, node: "4"}
  - {at: 21.686842s, for: 329ms, do: isolate, node: "1"}
  - {at: 21.970826s, for: 635.119ms, do: crash-all}
  - {at: 23.476348s, for: 838ms, do: flap, node: leader, period: 650.798ms}
  - {at: 24.642226s, for: 251.888ms, do: suspend, node: rising}
  - {at: 26.203281s, for: 223ms, do: rot, node: "1", part: tail}
  - {at: 35.849895154s, for: 1.574s, do: crash-at, node: "1", op: create, nth: 1}
  - {at: 28.709948s, for: 3.722302s, do: partition, groups: [[3, 4], [1, 2, 5]]}
  - {at: 31.818909s, for: 473.006ms, do: isolate, node: "4"}
  - {at: 32.265459s, for: 571ms, do: crash-at, node: leader, op: recovery, nth: 1}
  - {at: 35.738796s, for: 1.302962s, do: isolate, node: "2"}
  - {at: 37.562697s, for: 1.26788s, do: deaf, node: "2", peer: "4"}
  - {at: 38.615917s, for: 3.453s, do: crash-at, node: "3", op: syncdir, nth: 2}
  - {at: 39.535569s, for: 315ms, do: crash-at, node: "1", op: persisted, nth: 2}
  - {at: 40.158825s, for: 2.899702s, do: crash, node: "4"}
  - {at: 41.690272679s, do: crash, node: "3"}
  - {at: 44.907202644s, for: 42ms, do: one-way, node: "4"}
  - {at: 42.805181s, for: 508ms, do: isolate, node: "2"}
  - {at: 43.668348s, for: 1.289s, do: busy, node: any}
  - {at: 45.997501s, when: sends-snapshot, do: snapshot-rots, node: itself}
operations:
  - {at: 1.574701s, client: 16, do: get-at, key: k1, node: 4, number: 234}
  - {at: 3.700128s, client: 1, do: backup, node: 2, number: 408}
  - {at: 4.481509s, client: 2, do: put, key: k1, number: 338}
  - {at: 4.708504s, client: 3, do: list, key: k1, number: 37}
  - {at: 4.840653s, client: 15, do: get-at, key: k1, node: 2, number: 315}
  - {at: 4.864134s, client: 15, do: get-at, key: k1, node: 1, number: 341}
  - {at: 7.375699s, client: 14, do: put, key: k1, number: 15}
  - {at: 7.380677s, client: 12, do: get-at, key: k1, node: 2, number: 263}
  - {at: 7.381772s, client: 7, do: put, key: k1, number: 34}
  - {at: 7.561482s, client: 2, do: get-at, key: k1, node: 1, number: 379}
  - {at: 7.663599s, client: 7, do: get-at, key: k1, node: 2, number: 92}
  - {at: 11.264229s, client: 2, do: get-at, key: k1, node: 1, number: 286}
  - {at: 11.357372s, client: 9, do: put, key: k2, number: 175}
  - {at: 11.418108s, client: 12, do: delete, key: k1, number: 318}
  - {at: 11.429458s, client: 2, do: get-at, key: k1, node: 3, number: 100}
  - {at: 11.546741s, client: 7, do: get, key: k1, number: 79}
  - {at: 11.657417s, client: 3, do: put, key: k1, number: 323}
  - {at: 12.026574s, client: 5, do: delete, key: k1, number: 98}
  - {at: 13.063365s, client: 7, do: get-at, key: k1, node: 5, number: 305}
  - {at: 13.114113s, client: 16, do: get-at, key: k1, node: 5, number: 363}
  - {at: 13.345626s, client: 14, do: get, key: k1, target: deposed, number: 291}
  - {at: 13.448221s, client: 11, do: delete, key: k1, number: 182}
  - {at: 13.492414s, client: 12, do: txn, key: k1, target: leader, number: 129}
  - {at: 13.806074s, client: 2, do: get-at, key: k1, node: 4, number: 216}
  - {at: 13.867251s, client: 3, do: put, key: k1, number: 334}
  - {at: 14.080361s, client: 2, do: txn, key: k1, target: leader, number: 109}
  - {at: 14.153474s, client: 3, do: get, key: k1, target: deposed, number: 331}
  - {at: 14.252284s, client: 13, do: get, key: k1, target: deposed, number: 266}
  - {at: 14.575857s, client: 3, do: delete-swap, key: k3, number: 10}
  - {at: 14.810732s, client: 10, do: delete, key: k3, target: leader, number: 275}
  - {at: 14.88046s, client: 14, do: get-stale, key: k1, node: 4, number: 24}
  - {at: 14.891775s, client: 16, do: get-at, key: k3, node: 5, number: 164}
  - {at: 14.967262s, client: 14, do: swap, key: k1, number: 356}
  - {at: 15.003588s, client: 13, do: put, key: k4, number: 192}
  - {at: 15.183925s, client: 16, do: swap, key: k4, number: 33}
  - {at: 15.199963s, client: 6, do: put-if-absent, key: k2, number: 322}
  - {at: 15.239083s, client: 3, do: put-if-present, key: k1, number: 18}
  - {at: 15.328261s, client: 8, do: get-at, key: k3, target: deposed, number: 388}
  - {at: 15.554639s, client: 6, do: list, key: k1, number: 319}
  - {at: 15.63453s, client: 16, do: get-at, key: k2, target: leader, number: 242}
  - {at: 15.807773s, client: 8, do: get-at, key: k4, target: deposed, number: 40}
  - {at: 15.956591s, client: 1, do: put-if-present, key: k4, target: leader, number: 299}
  - {at: 16.075814s, client: 13, do: get-at, key: k4, target: deposed, number: 279}
  - {at: 16.387876s, client: 11, do: delete, key: k4, target: leader, number: 249}
  - {at: 16.503813s, client: 1, do: delete, key: k4, number: 69}
  - {at: 16.572955s, client: 15, do: txn, key: k1, number: 43}
  - {at: 16.610217s, client: 14, do: get, key: k2, number: 391}
  - {at: 16.662788s, client: 11, do: txn, key: k4, number: 95}
  - {at: 16.756646s, client: 7, do: put-if-present, key: k3, target: leader, number: 78}
  - {at: 16.794311s, client: 16, do: delete, key: k1, number: 158}
  - {at: 16.8014s, client: 4, do: delete, key: k2, number: 368}
  - {at: 16.818688s, client: 2, do: get-at, key: k4, target: deposed, number: 248}
  - {at: 16.909736s, client: 2, do: get-at, key: k1, target: deposed, number: 51}
  - {at: 17.090376s, client: 8, do: put-if-absent, key: k1, number: 138}
  - {at: 17.219199s, client: 1, do: get, key: k2, number: 45}
  - {at: 17.25943s, client: 10, do: delete, key: k2, number: 80}
  - {at: 17.642s, client: 3, do: swap, key: k4, target: leader, number: 110}
  - {at: 17.725614s, client: 1, do: get-at, key: k1, node: 3, number: 127}
  - {at: 17.848974s, client: 4, do: swap, key: k2, target: leader, number: 397}
  - {at: 17.962746s, client: 2, do: get-at, key: k2, target: deposed, number: 258}
  - {at: 18.0759s, client: 9, do: get-at, key: k2, target: deposed, number: 309}
  - {at: 18.29787s, client: 3, do: get-at, key: k2, target: deposed, number: 229}
  - {at: 18.316404s, client: 10, do: delete, key: k4, target: leader, number: 257}
  - {at: 18.400997s, client: 7, do: delete, key: k1, target: leader, number: 254}
  - {at: 18.719628s, client: 4, do: swap, key: k1, target: leader, number: 167}
  - {at: 18.821787s, client: 13, do: get-at, key: k3, target: leader, number: 99}
  - {at: 18.87579s, client: 7, do: get-at, key: k2, target: leader, number: 165}
  - {at: 18.895982s, client: 15, do: swap, key: k4, number: 203}
  - {at: 18.962123s, client: 10, do: put-if-present, key: k4, target: leader, number: 243}
  - {at: 19.187846s, client: 9, do: swap, key: k4, number: 155}
  - {at: 19.191051s, client: 11, do: txn, key: k2, target: leader, number: 284}
  - {at: 19.394846s, client: 8, do: delete, key: k4, number: 335}
  - {at: 19.446857s, client: 8, do: delete, key: k3, number: 146}
  - {at: 19.583907s, client: 1, do: get-at, key: k4, target: leader, number: 139}
  - {at: 19.658136s, client: 1, do: delete-swap, key: k2, number: 189}
  - {at: 20.324673s, client: 4, do: put-if-present, key: k1, target: leader, number: 89}
  - {at: 20.507579s, client: 15, do: get-at, key: k1, target: deposed, number: 374}
  - {at: 20.548206s, client: 9, do: get, key: k2, number: 200}
  - {at: 20.582818s, client: 15, do: get-at, key: k4, target: deposed, number: 86}
  - {at: 20.626112s, client: 4, do: delete, key: k4, number: 191}
  - {at: 20.649188s, client: 1, do: put, key: k4, number: 389}
  - {at: 20.68175s, client: 11, do: get-at, key: k4, node: 1, number: 225}
  - {at: 20.693053s, client: 9, do: delete, key: k4, number: 236}
  - {at: 20.874254s, client: 14, do: get-at, key: k3, node: 4, number: 177}
  - {at: 20.878264s, client: 3, do: delete, key: k3, number: 267}
  - {at: 20.890319s, client: 3, do: get, key: k1, number: 207}
  - {at: 20.952508s, client: 6, do: delete-swap, key: k3, target: leader, number: 153}
  - {at: 20.958315s, client: 10, do: get, key: k1, number: 295}
  - {at: 24.566224s, client: 11, do: get-at, key: k2, node: 4, number: 283}
  - {at: 28.651377s, client: 14, do: get-at, key: k3, node: 4, number: 383}
  - {at: 28.973903s, client: 14, do: put-if-present, key: k2, number: 317}
  - {at: 29.453675s, client: 9, do: get-at, key: k2, node: 3, number: 67}
  - {at: 29.47232s, client: 14, do: put, key: k2, number: 64}
  - {at: 29.644546s, client: 5, do: put-if-absent, key: k4, number: 48}
  - {at: 29.688905s, client: 7, do: swap, key: k3, number: 25}
  - {at: 29.695008s, client: 6, do: get-at, key: k4, node: 2, number: 256}
  - {at: 29.760926s, client: 11, do: get, key: k3, number: 41}
  - {at: 29.832079s, client: 8, do: get-at, key: k2, node: 5, number: 378}
  - {at: 29.845459s, client: 16, do: swap, key: k4, number: 370}
  - {at: 29.850906s, client: 3, do: put-if-absent, key: k4, number: 228}
  - {at: 32.555154s, client: 10, do: put-if-absent, key: k1, number: 199}
  - {at: 35.021014s, client: 9, do: get, key: k1, number: 387}
  - {at: 35.197772s, client: 1, do: put-if-present, key: k4, number: 251}
  - {at: 35.285829s, client: 15, do: get-at, key: k4, node: 3, number: 31}
  - {at: 35.312875s, client: 12, do: delete, key: k4, number: 360}
  - {at: 35.331622s, client: 4, do: put, key: k4, number: 353}
  - {at: 35.335044s, client: 13, do: get-at, key: k3, target: deposed, number: 359}
  - {at: 35.340975s, client: 12, do: txn, key: k1, number: 270}
  - {at: 35.363857s, client: 5, do: get, key: k1, number: 3}
  - {at: 35.391467s, client: 6, do: delete-swap, key: k2, number: 292}
  - {at: 35.397766s, client: 13, do: put-if-absent, key: k2, number: 202}
  - {at: 35.435464s, client: 6, do: get-at, key: k1, node: 2, number: 386}
  - {at: 35.441846s, client: 10, do: swap, key: k2, target: leader, number: 7}
  - {at: 35.474084s, client: 12, do: put, key: k1, number: 181}
  - {at: 35.514895s, client: 12, do: swap, key: k2, target: leader, number: 104}
  - {at: 35.554523s, client: 5, do: delete, key: k4, number: 54}
  - {at: 35.563539s, client: 4, do: delete, key: k1, number: 304}
  - {at: 35.580932s, client: 7, do: get-at, key: k3, node: 4, number: 196}
  - {at: 35.606728s, client: 15, do: get, key: k1, number: 88}
  - {at: 35.702138s, client: 8, do: get-at, key: k4, target: leader, number: 193}
  - {at: 35.730998s, client: 11, do: delete, key: k2, number: 35}
  - {at: 35.73352s, client: 16, do: transfer, target: leader, number: 401}
  - {at: 35.74601s, client: 8, do: get-at, key: k4, target: deposed, number: 211}
  - {at: 35.804327s, client: 8, do: put-if-absent, key: k3, target: leader, number: 364}
  - {at: 35.806737s, client: 9, do: delete, key: k4, target: leader, number: 288}
  - {at: 35.813018s, client: 4, do: get-at, key: k4, target: deposed, number: 4}
  - {at: 35.850416s, client: 8, do: get-at, key: k3, node: 2, number: 152}
  - {at: 35.863244s, client: 2, do: put-if-present, key: k4, number: 330}
  - {at: 35.885275s, client: 3, do: get-at, key: k3, node: 1, number: 172}
  - {at: 35.889205s, client: 16, do: get-at, key: k2, target: deposed, number: 345}
  - {at: 35.892551s, client: 4, do: delete, key: k3, number: 70}
  - {at: 35.924233s, client: 9, do: get-at, key: k2, node: 1, number: 342}
  - {at: 35.92774s, client: 2, do: get-at, key: k2, target: deposed, number: 250}
  - {at: 35.931456s, client: 8, do: get, key: k3, number: 209}
  - {at: 35.937066s, client: 4, do: put, key: k2, number: 82}
  - {at: 36.002824s, client: 5, do: swap, key: k2, target: leader, number: 358}
  - {at: 36.034324s, client: 16, do: delete, key: k1, target: leader, number: 241}
  - {at: 36.034918s, client: 8, do: delete, key: k2, target: leader, number: 50}
  - {at: 36.048345s, client: 7, do: delete, key: k4, number: 145}
  - {at: 36.062456s, client: 5, do: get, key: k1, number: 173}
  - {at: 36.084092s, client: 7, do: put-if-absent, key: k2, target: leader, number: 19}
  - {at: 36.11144s, client: 9, do: swap, key: k2, number: 298}
  - {at: 36.114072s, client: 6, do: delete, key: k1, target: leader, number: 220}
  - {at: 36.201039s, client: 4, do: get-at, key: k2, target: deposed, number: 316}
  - {at: 36.246857s, client: 9, do: put-if-absent, key: k3, number: 307}
  - {at: 36.314258s, client: 12, do: txn, key: k4, number: 297}
  - {at: 36.326122s, client: 5, do: delete, key: k4, target: leader, number: 239}
  - {at: 36.343109s, client: 14, do: get-at, key: k1, target: deposed, number: 128}
  - {at: 36.347858s, client: 16, do: get-at, key: k3, node: 1, number: 63}
  - {at: 36.41102s, client: 16, do: get-stale, key: k4, node: 3, number: 362}
  - {at: 36.475606s, client: 1, do: swap, key: k2, number: 333}
  - {at: 36.489056s, client: 5, do: get-at, key: k4, target: leader, number: 76}
  - {at: 36.513285s, client: 3, do: get-at, key: k2, target: deposed, number: 90}
  - {at: 36.515286s, client: 9, do: put-if-absent, key: k3, target: leader, number: 332}
  - {at: 36.532009s, client: 10, do: delete, key: k4, number: 73}
  - {at: 36.752024s, client: 11, do: get-at, key: k1, target: deposed, number: 106}
  - {at: 36.753549s, client: 13, do: delete, key: k1, number: 27}
  - {at: 36.94711s, client: 13, do: get-at, key: k2, target: deposed, number: 287}
  - {at: 36.967094s, client: 14, do: put-if-present, key: k2, target: leader, number: 296}
  - {at: 36.987172s, client: 10, do: get-at, key: k3, node: 3, number: 224}
  - {at: 37.007381s, client: 1, do: swap, key: k4, target: leader, number: 65}
  - {at: 37.030742s, client: 5, do: delete, key: k1, number: 143}
  - {at: 37.037794s, client: 13, do: put-if-absent, key: k4, target: leader, number: 38}
  - {at: 37.048276s, client: 1, do: swap, key: k3, number: 72}
  - {at: 37.095796s, client: 15, do: put-if-absent, key: k4, number: 260}
  - {at: 37.113526s, client: 8, do: delete, key: k1, number: 326}
  - {at: 37.172441s, client: 15, do: txn, key: k2, number: 147}
  - {at: 37.202419s, client: 9, do: delete, key: k4, target: leader, number: 176}
  - {at: 37.207429s, client: 11, do: get-at, key: k4, node: 2, number: 346}
  - {at: 37.221133s, client: 4, do: delete, key: k1, target: leader, number: 84}
  - {at: 39.357535s, client: 16, do: get-at, key: k3, node: 2, number: 329}
  - {at: 39.41513s, client: 12, do: put-if-absent, key: k3, target: leader, number: 227}
  - {at: 39.44823s, client: 9, do: get-at, key: k3, node: 2, number: 398}
  - {at: 39.483937s, client: 8, do: get-at, key: k3, node: 4, number: 306}
  - {at: 39.6859s, client: 15, do: put-if-absent, key: k4, target: leader, number: 111}
  - {at: 39.732342s, client: 1, do: delete, key: k3, number: 226}
  - {at: 39.757236s, client: 16, do: get-at, key: k4, target: leader, number: 269}
  - {at: 39.92019s, client: 10, do: delete, key: k4, number: 340}
  - {at: 39.927341s, client: 12, do: put-if-absent, key: k4, target: leader, number: 130}
  - {at: 39.964688s, client: 14, do: get-at, key: k3, target: deposed, number: 120}
  - {at: 40.056564s, client: 13, do: put-if-present, key: k1, target: leader, number: 17}
  - {at: 40.221646s, client: 13, do: put-if-absent, key: k4, number: 68}
  - {at: 40.800344s, client: 16, do: get-at, key: k1, target: deposed, number: 354}
  - {at: 41.382014s, client: 4, do: get-at, key: k4, target: deposed, number: 96}
  - {at: 41.496846s, client: 14, do: put-if-absent, key: k4, number: 221}
  - {at: 41.498924s, client: 8, do: txn, key: k3, target: leader, number: 339}
