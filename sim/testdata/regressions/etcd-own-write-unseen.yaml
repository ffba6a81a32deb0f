# With the bug etcd-own-write-unseen of sim/bugs (a serializable read at a follower misses a write that this follower has acknowledged)
# this run fails the check "etcd".
version: 1
seed: 195
profile: etcd
nodes: 3
spares: 1
safety: 21s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 2
  request_ticks: 20
  entry_commands: 1
  message_bytes: 1
  inflight: 1
  apply_bytes: 1
  appends_inflight: 1
  read_retry_ticks: 1
  maintain_steps: 4
  snapshot_entries: 100
  snapshot_bytes: 500
  tail_entries: 1
  segment_bytes: 1024
  lease_reads: true
  history_time: 5s
  founding_version: 2
  knobs:
    etcd_stream_keys: 2
    etcd_unreserved_keys: 2
    etcd_fragment_bytes: 200
network:
  latency_min: 500us
  latency_max: 1ms
disk:
  sync_min: 100us
  sync_max: 2ms
cost:
  key: 20us
  event: 100us
  kib: 20us
clients:
  count: 16
  pipeline: 8
  sessions: false
  attempt: 2s
  deadline: 3s
  padding_every: 2
  doubling: true
  controllers: 2
  etcd_watchers: 1
etcd:
  txns: true
  admin: true
  pause: 2s
faults:
  - {at: 5.020276s, for: 682.968ms, do: slow, node: any, latency: 779.304ms}
  - {at: 5.530578s, for: 1.413559s, do: slow, node: follower, latency: 15.224ms}
  - {at: 5.598821s, for: 826.316ms, do: one-way, node: leader}
  - {at: 9.60648s, for: 20.901ms, do: isolate, node: leader}
  - {at: 9.757373s, for: 470.5ms, do: isolate, node: leader}
  - {at: 9.838783s, for: 367.122ms, do: slow, node: rising, latency: 1.60484s}
  - {at: 10.282385s, for: 745.38ms, do: crash, node: leader}
  - {at: 10.288354s, when: starts, after: 1.559ms, for: 5.020556s, do: crash-at, node: itself, op: sync, nth: 1}
  - {at: 10.727786s, for: 737.751ms, do: deaf, node: leader}
  - {at: 11.102904s, for: 11.643ms, do: freeze, node: any}
  - {at: 11.39499s, for: 793.602ms, do: crash, node: leader}
  - {at: 11.429031s, for: 377.009ms, do: pause, node: leader}
  - {at: 12.522959s, for: 600ms, do: isolate, node: leader}
operations:
  - {at: 122.512ms, client: 16, do: put, key: k1, number: 31, keyed: true}
  - {at: 130.957ms, client: 10, do: again, number: 196}
  - {at: 354.137ms, client: 8, do: get-stale, key: k1, node: 3, number: 44}
  - {at: 491.543ms, client: 5, do: get, key: k1, number: 133}
  - {at: 1.313724s, client: 15, do: put, key: k1, number: 115}
  - {at: 1.852732s, client: 10, do: put, key: k1, number: 41}
  - {at: 2.238063s, client: 5, do: put, key: k1, number: 128}
  - {at: 2.896871s, client: 8, do: put-if-present, key: k1, number: 94, keyed: true}
  - {at: 2.900127s, client: 12, do: get-at, key: k1, node: 4, number: 114}
  - {at: 2.902952s, client: 7, do: again, number: 197}
  - {at: 3.591721s, client: 12, do: get-at, key: k1, node: 1, number: 140}
  - {at: 3.70216s, client: 9, do: put, key: k1, number: 163}
  - {at: 4.501635s, client: 12, do: put, key: k1, number: 74, keyed: true}
  - {at: 4.511502s, client: 7, do: again, number: 198}
  - {at: 4.652576s, client: 8, do: get-at, key: k1, node: 2, number: 4}
  - {at: 4.963777s, client: 9, do: put, key: k1, number: 34, keyed: true}
  - {at: 5.002265s, client: 7, do: txn, key: k1, number: 62, keyed: true}
  - {at: 5.010789s, client: 9, do: again, number: 200}
  - {at: 5.627652s, client: 13, do: txn, key: k1, target: leader, number: 50}
  - {at: 5.702186s, client: 10, do: put, key: k1, number: 125}
  - {at: 5.719733s, client: 12, do: swap, key: k1, number: 124, keyed: true}
  - {at: 5.72666s, client: 9, do: again, number: 201}
  - {at: 5.739005s, client: 8, do: get-at, key: k1, target: leader, number: 35}
  - {at: 5.78031s, client: 5, do: swap, key: k1, target: leader, number: 68}
  - {at: 9.920085s, client: 3, do: get-at, key: k1, node: 4, number: 22}
  - {at: 9.932145s, client: 8, do: put, key: k1, target: leader, number: 136}
  - {at: 9.986583s, client: 10, do: put, key: k1, number: 145}
  - {at: 10.026686s, client: 13, do: get-at, key: k1, target: leader, number: 175}
  - {at: 10.043173s, client: 10, do: pages, node: 3, number: 173}
  - {at: 10.11999s, client: 7, do: put, key: k1, number: 181, keyed: true}
  - {at: 10.214768s, client: 12, do: get, key: k1, number: 180}
  - {at: 10.236411s, client: 3, do: put, key: k1, target: leader, number: 26}
  - {at: 10.263499s, client: 10, do: get-at, key: k1, node: 4, number: 119}
  - {at: 10.279038s, client: 16, do: put, key: k1, number: 183, keyed: true}
  - {at: 10.282135s, client: 13, do: again, number: 207}
  - {at: 10.303102s, client: 10, do: get-at, key: k1, target: deposed, number: 33}
  - {at: 10.309558s, client: 12, do: get-at, key: k1, target: leader, number: 90}
  - {at: 10.331469s, client: 11, do: get, key: k1, number: 132}
  - {at: 10.398618s, client: 2, do: get-at, key: k1, node: 1, number: 59}
  - {at: 10.478128s, client: 14, do: get-at, key: k1, target: deposed, number: 178}
  - {at: 10.53086s, client: 12, do: swap, key: k1, target: leader, number: 157}
  - {at: 10.53286s, client: 13, do: pages, node: 3, number: 158}
  - {at: 10.623663s, client: 12, do: get-at, key: k1, target: deposed, number: 21}
  - {at: 10.681356s, client: 13, do: get-at, key: k1, target: leader, number: 185}
  - {at: 10.72833s, client: 13, do: get-at, key: k1, target: leader, number: 79}
  - {at: 10.745497s, client: 7, do: swap, key: k1, number: 155, keyed: true}
  - {at: 10.766933s, client: 4, do: again, number: 206}
  - {at: 10.790933s, client: 14, do: put, key: k1, number: 171}
  - {at: 10.791383s, client: 15, do: pages, number: 156}
  - {at: 10.803071s, client: 7, do: get-at, key: k1, target: deposed, number: 188}
  - {at: 10.820358s, client: 15, do: pages, node: 2, number: 172}
  - {at: 10.837138s, client: 14, do: get-at, key: k1, target: leader, number: 167}
  - {at: 10.953582s, client: 2, do: again, number: 208}
  - {at: 10.95622s, client: 9, do: get-at, key: k1, target: deposed, number: 9}
  - {at: 10.9773s, client: 2, do: get, key: k1, number: 77}
  - {at: 10.980128s, client: 4, do: get-at, key: k1, target: deposed, number: 164}
  - {at: 11.008902s, client: 10, do: get-at, key: k1, target: deposed, number: 8}
  - {at: 11.020089s, client: 1, do: txn, key: k1, number: 84}
  - {at: 11.02779s, client: 11, do: get-at, key: k1, target: deposed, number: 97}
  - {at: 11.050898s, client: 9, do: pages, number: 85}
  - {at: 11.134424s, client: 16, do: delete-swap, key: k1, number: 49, keyed: true}
  - {at: 11.17221s, client: 5, do: compact, number: 141}
  - {at: 11.261936s, client: 15, do: put, key: k1, number: 187, keyed: true}
  - {at: 11.279401s, client: 5, do: get-at, key: k1, target: deposed, number: 135}
  - {at: 11.319336s, client: 8, do: txn, key: k1, number: 122}
  - {at: 11.552193s, client: 13, do: put, key: k1, target: leader, number: 32}
  - {at: 11.741364s, client: 10, do: get-at, key: k1, target: leader, number: 123}
  - {at: 11.7711s, client: 9, do: get-at, key: k1, target: deposed, number: 58}
  - {at: 11.969073s, client: 4, do: again, number: 209}
  - {at: 12.011487s, client: 4, do: again, number: 210}
  - {at: 12.105635s, client: 15, do: txn, key: k1, number: 99}
  - {at: 12.120575s, client: 12, do: put, key: k1, target: leader, number: 57}
  - {at: 12.167674s, client: 6, do: get-at, key: k1, target: leader, number: 17}
  - {at: 12.21096s, client: 1, do: put-if-present, key: k1, target: leader, number: 25}
  - {at: 12.253502s, client: 5, do: put, key: k1, number: 152, keyed: true}
  - {at: 12.255724s, client: 6, do: again, number: 212}
  - {at: 12.50229s, client: 14, do: get-at, key: k1, target: deposed, number: 137}
  - {at: 12.508979s, client: 16, do: get-at, key: k1, target: deposed, number: 10}
  - {at: 12.542397s, client: 5, do: put, key: k1, target: leader, number: 174}
  - {at: 12.545308s, client: 16, do: get-at, key: k1, target: deposed, number: 46}
  - {at: 12.557564s, client: 8, do: get-at, key: k1, target: deposed, number: 86}
  - {at: 12.558527s, client: 15, do: get-at, key: k1, target: deposed, number: 131}
  - {at: 12.559947s, client: 7, do: get-at, key: k1, target: deposed, number: 144}
  - {at: 12.590469s, client: 1, do: get-at, key: k1, target: deposed, number: 1}
  - {at: 12.619565s, client: 2, do: get-at, key: k1, target: deposed, number: 100}
  - {at: 12.620878s, client: 7, do: get-at, key: k1, target: deposed, number: 108}
  - {at: 12.623366s, client: 8, do: get-at, key: k1, target: deposed, number: 54}
  - {at: 12.639006s, client: 13, do: get-at, key: k1, target: deposed, number: 161}
  - {at: 12.661537s, client: 15, do: get-at, key: k1, target: deposed, number: 81}
  - {at: 12.662041s, client: 12, do: get-at, key: k1, target: deposed, number: 38}
  - {at: 12.675619s, client: 9, do: get-at, key: k1, target: deposed, number: 48}
  - {at: 12.714212s, client: 15, do: get-at, key: k1, target: deposed, number: 169}
  - {at: 12.715731s, client: 3, do: get-at, key: k1, target: deposed, number: 7}
  - {at: 12.728021s, client: 13, do: get-at, key: k1, node: 1, number: 91}
  - {at: 12.740077s, client: 1, do: get-at, key: k1, target: deposed, number: 107}
  - {at: 12.742875s, client: 2, do: get-at, key: k1, target: deposed, number: 37}
  - {at: 12.743543s, client: 7, do: get-at, key: k1, target: deposed, number: 36}
  - {at: 12.750075s, client: 9, do: put, key: k1, number: 67}
  - {at: 12.760382s, client: 12, do: get-at, key: k1, target: deposed, number: 82}
  - {at: 12.760462s, client: 1, do: get-at, key: k1, target: deposed, number: 146}
  - {at: 12.790593s, client: 15, do: get-at, key: k1, target: deposed, number: 112}
  - {at: 12.815991s, client: 2, do: get-at, key: k1, target: deposed, number: 121}
  - {at: 12.831285s, client: 13, do: get-at, key: k1, target: deposed, number: 126}
  - {at: 12.843881s, client: 16, do: get-at, key: k1, target: deposed, number: 70}
  - {at: 12.857031s, client: 1, do: get-at, key: k1, target: deposed, number: 83}
  - {at: 12.858906s, client: 4, do: get-at, key: k1, target: deposed, number: 18}
  - {at: 12.863009s, client: 5, do: get-at, key: k1, target: deposed, number: 60}
  - {at: 12.863111s, client: 12, do: get-at, key: k1, target: deposed, number: 177}
  - {at: 13.552755s, client: 1, do: get-stale, key: k1, node: 4, number: 130}
  - {at: 13.585173s, client: 16, do: swap, key: k1, number: 154, keyed: true}
  - {at: 13.840863s, client: 11, do: again, number: 213}
  - {at: 13.918486s, client: 6, do: txn, key: k1, number: 101}
  - {at: 13.932948s, client: 2, do: get, key: k1, number: 102}
  - {at: 13.948578s, client: 7, do: swap, key: k1, number: 15}
  - {at: 15.099241s, client: 5, do: put, key: k1, number: 51}
  - {at: 15.151871s, client: 2, do: pages, number: 52}
  - {at: 15.928647s, client: 16, do: get-at, key: k1, node: 2, number: 176}
  - {at: 17.074438s, client: 8, do: put, key: k1, number: 2}
  - {at: 17.07713s, client: 7, do: get, key: k1, number: 3}
  - {at: 17.228844s, client: 14, do: delete-swap, key: k1, number: 182}
  - {at: 17.930622s, client: 7, do: put, key: k1, number: 143}
  - {at: 18.069644s, client: 4, do: get-at, key: k1, node: 1, number: 162}
  - {at: 18.633014s, client: 13, do: txn, key: k1, number: 117}
  - {at: 18.65648s, client: 11, do: get, key: k1, number: 118}
  - {at: 19.119806s, client: 9, do: put, key: k1, number: 147}
  - {at: 19.83755s, client: 8, do: compact, number: 78}
  - {at: 20.329222s, client: 12, do: swap, key: k1, number: 30}
  - {at: 20.33342s, client: 11, do: get-at, key: k1, target: deposed, number: 166}
  - {at: 20.339783s, client: 9, do: put, key: k1, target: leader, number: 13}
  - {at: 20.344415s, client: 16, do: put, key: k1, target: leader, number: 19}
  - {at: 20.349537s, client: 3, do: put, key: k1, target: leader, number: 110}
  - {at: 20.352701s, client: 4, do: get, key: k1, number: 120}
  - {at: 20.355687s, client: 6, do: get-at, key: k1, target: leader, number: 103}
  - {at: 20.358068s, client: 14, do: put, key: k1, target: leader, number: 134}
  - {at: 20.364656s, client: 14, do: put, key: k1, number: 189, keyed: true}
  - {at: 20.368532s, client: 9, do: put, key: k1, number: 111}
  - {at: 20.370276s, client: 16, do: again, number: 214}
  - {at: 20.378076s, client: 15, do: get-at, key: k1, target: deposed, number: 113}
  - {at: 20.381206s, client: 5, do: put, key: k1, number: 65, keyed: true}
  - {at: 20.4s, client: 9, do: transfer, node: 2, number: 190}
  - {at: 20.403435s, client: 1, do: swap, key: k1, target: leader, number: 47}
  - {at: 20.41368s, client: 4, do: put, key: k1, number: 89}
  - {at: 20.420629s, client: 12, do: delete-swap, key: k1, target: leader, number: 170}
  - {at: 20.429882s, client: 7, do: pages, number: 39}
  - {at: 20.439048s, client: 5, do: swap, key: k1, target: leader, number: 150}
  - {at: 20.441117s, client: 5, do: put, key: k1, target: leader, number: 12}
  - {at: 20.446363s, client: 1, do: get-at, key: k1, target: leader, number: 168}
  - {at: 20.446756s, client: 6, do: put, key: k1, number: 148, keyed: true}
  - {at: 20.446865s, client: 4, do: get-at, key: k1, target: leader, number: 14}
  - {at: 20.45116s, client: 8, do: compact, number: 6}
  - {at: 20.454271s, client: 4, do: get, key: k1, number: 151}
  - {at: 20.459665s, client: 8, do: get-at, key: k1, target: deposed, number: 43}
  - {at: 20.462786s, client: 4, do: get-at, key: k1, target: deposed, number: 75}
  - {at: 20.467844s, client: 1, do: get-at, key: k1, target: deposed, number: 55}
  - {at: 20.474817s, client: 2, do: put, key: k1, number: 186}
  - {at: 20.668587s, client: 1, do: compact, number: 23}
  - {at: 20.70074s, client: 15, do: compact, number: 5}
  - {at: 20.773246s, client: 7, do: again, number: 216}
  - {at: 21s, client: 6, do: remove, node: 2, number: 191}
  - {at: 21s, client: 7, do: add, node: 4, number: 192}
  - {at: 21s, client: 15, do: promote, node: 4, number: 193}
  - {at: 21s, client: 5, do: promote, node: 4, number: 194}
  - {at: 21s, client: 5, do: promote, node: 4, number: 195}
  - {at: 21s, client: 4, do: again, number: 215}
