# With the bug etcd-ttl-never-decreases of sim/bugs (LeaseTimeToLive reports the granted TTL as the remaining time)
# this run fails the check "etcd".
version: 1
seed: 37
profile: etcd
nodes: 5
spares: 1
safety: 40.162s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 20
  inflight: 8
  apply_bytes: 1
  read_retry_ticks: 2
  snapshot_entries: 5
  snapshot_bytes: 500
  tail_entries: 1
  segment_bytes: 1024
  sessions_max: 8
  lease_reads: true
  history_time: 1s
  request_keys: 3
  founding_version: 4
  history_spare_bytes: 10000
  memory_bytes: 1073741824
  rebuild_deletes: 4
  knobs_differ: true
network:
  latency_min: 500us
  latency_max: 5ms
  loss_ppm: 1000
  duplicate_ppm: 1000
  reorder_ppm: 200000
  reorder_max: 500ms
disk:
  sync_min: 100us
  sync_max: 2ms
cost:
  key: 2us
  event: 2us
  kib: 20us
clients:
  count: 3
  pipeline: 2
  sessions: true
  attempt: 2s
  deadline: 3s
  forward: true
  doubling: true
  controllers: 4
  etcd_watchers: 2
etcd:
  reads: true
  txns: true
  leases: true
  locks: true
  pause: 1s
  stall_ppm: 100000
replacement: automatic
silence: true
faults:
  - {at: 0s, for: 60s, do: drift, node: "1", ppm: 60000}
  - {at: 0s, for: 60s, do: drift, node: "3", ppm: 60000}
  - {at: 0s, for: 60s, do: drift, node: "5", ppm: 60000}
  - {at: 0s, for: 60s, do: late, ppm: 250000, latency: 30ms}
  - {at: 1.441371s, for: 7.508951s, do: crash-at, node: follower, op: persisted, nth: 1}
  - {at: 1.60469s, for: 5.083628s, do: partition, groups: [[3, 5], [1, 2, 4, 6]]}
  - {at: 3.497308s, for: 252.755ms, do: rot, node: "3", part: end}
  - {at: 3.497308s, when: is-accepted, for: 1s, do: disk-error, node: itself, nth: 7}
  - {at: 3.497308s, when: marks-lost, after: 67.678ms, for: 41.324ms, do: stop, node: leader}
  - {at: 3.497308s, when: promotes-successor, after: 67.183ms, for: 2.076179s, do: crash-at, node: itself, nth: 4}
  - {at: 3.497308s, when: removes-predecessor, for: 283.1ms, do: old-directory, node: "3", part: late}
  - {at: 3.63928s, for: 3.736541s, do: cut-forward, node: leader}
  - {at: 3.63928s, for: 3.736541s, do: isolate, node: follower}
  - {at: 4.664345s, for: 12.458ms, do: stop, node: leader}
  - {at: 4.84791s, for: 186.43ms, do: isolate, node: "2"}
  - {at: 5.580819s, for: 274.614ms, do: lose, message: MsgPreVoteResp, ppm: 300000}
  - {at: 7.353821s, for: 853.124ms, do: isolate, node: leader}
  - {at: 7.656192s, for: 5.747327s, do: crash-at, node: rising, op: recovery, nth: 4}
  - {at: 9.089997s, for: 2.511ms, do: client-dies, client: 2}
  - {at: 14.848358s, for: 6.213538s, do: crash-at, node: leader, nth: 1}
  - {at: 16.594835s, for: 6.496494s, do: crash-at, node: follower, op: sync, nth: 1}
  - {at: 18.400368s, for: 6.752839s, do: crash-at, node: rising, op: recovery, nth: 2}
  - {at: 18.506117s, for: 451.757ms, do: busy, node: any}
  - {at: 18.669179s, for: 2.699035s, do: one-way, node: leader}
  - {at: 19.323494s, for: 2.239064s, do: disk-hang, node: follower}
  - {at: 20.468599s, for: 471.77ms, do: rot, node: "4", part: identity}
  - {at: 20.468599s, when: is-accepted, for: 1s, do: crash-at, node: itself, nth: 13}
  - {at: 20.468599s, when: removes-predecessor, after: 68.066ms, for: 34.986ms, do: crash, node: "4"}
  - {at: 20.468599s, when: marks-lost, after: 1.21ms, for: 4.554ms, do: old-directory, node: "4", part: late}
  - {at: 21.033753s, for: 9.328037s, do: lose, peer: "2", message: MsgVote, ppm: 50000}
  - {at: 24.636515s, for: 2.382455s, do: one-way, node: leader}
  - {at: 25.793714s, for: 76.5ms, do: client-cut, node: "3"}
  - {at: 26.556698s, when: logs-change, for: 94.283ms, do: busy, node: itself}
  - {at: 32.103601s, for: 1.113215s, do: partition, groups: [[3, 6], [1, 2, 4, 5]]}
  - {at: 33.633985s, for: 111.11ms, do: isolate, node: "4"}
  - {at: 37.921905s, when: votes, after: 34.942ms, for: 47.533ms, do: isolate, node: itself}
operations:
  - {at: 187.251ms, client: 2, do: txn, key: k1, number: 425}
  - {at: 627.334ms, client: 3, do: put-if-present, key: k1, number: 330, keyed: true}
  - {at: 689.051ms, client: 3, do: txn, key: k1, number: 334}
  - {at: 1.234878s, client: 2, do: transfer, node: 3, number: 560}
  - {at: 1.267879s, client: 2, do: pages, number: 514}
  - {at: 2.092946s, client: 1, do: txn, key: k1, number: 401}
  - {at: 3.053944s, client: 3, do: delete, key: k1, number: 137, keyed: true}
  - {at: 3.069695s, client: 2, do: delete, key: k1, number: 310, keyed: true}
  - {at: 3.980414s, client: 3, do: again, number: 563}
  - {at: 4.15892s, client: 3, do: put-if-present, key: k1, number: 411}
  - {at: 4.247641s, client: 2, do: put-if-present, key: k1, number: 183}
  - {at: 4.293468s, client: 1, do: put, key: k1, number: 82, keyed: true}
  - {at: 5.56231s, client: 3, do: txn, key: k1, number: 142}
  - {at: 6.146413s, client: 2, do: put, key: k1, number: 347}
  - {at: 6.201781s, client: 1, do: pages, node: 5, number: 193}
  - {at: 6.217647s, client: 3, do: delete, key: k1, number: 445, keyed: true}
  - {at: 6.236485s, client: 1, do: txn, key: k1, number: 384, keyed: true}
  - {at: 6.274457s, client: 2, do: txn, key: k1, number: 94}
  - {at: 6.27568s, client: 2, do: delete, key: k1, number: 332, keyed: true}
  - {at: 6.362245s, client: 3, do: put, key: k1, number: 403}
  - {at: 6.411864s, client: 3, do: get-at, key: k1, node: 3, number: 136}
  - {at: 6.419573s, client: 1, do: delete, key: k1, number: 320, keyed: true}
  - {at: 6.4423s, client: 1, do: put-if-present, key: k1, number: 10}
  - {at: 6.496482s, client: 1, do: get, key: k1, number: 39}
  - {at: 6.565369s, client: 3, do: txn, key: k1, number: 147}
  - {at: 6.596369s, client: 2, do: delete, key: k1, number: 251}
  - {at: 6.639773s, client: 2, do: delete, key: k1, number: 396, keyed: true}
  - {at: 6.640341s, client: 2, do: again, number: 564}
  - {at: 6.675269s, client: 3, do: txn, key: k1, number: 185, keyed: true}
  - {at: 6.675401s, client: 2, do: pages, node: 2, number: 32}
  - {at: 6.737558s, client: 2, do: delete, key: k1, number: 100, keyed: true}
  - {at: 7.034853s, client: 2, do: get-at, key: k1, node: 2, number: 467}
  - {at: 7.690938s, client: 3, do: get-at, key: k1, node: 5, number: 354}
  - {at: 8.081234s, client: 2, do: get, key: k1, number: 492}
  - {at: 8.305064s, client: 2, do: clear, key: k1, number: 527}
  - {at: 8.65173s, client: 2, do: txn, key: k1, number: 461, keyed: true}
  - {at: 8.667995s, client: 1, do: get-at, key: k1, node: 4, number: 15}
  - {at: 8.67222s, client: 1, do: txn, key: k1, number: 239, keyed: true}
  - {at: 8.698944s, client: 2, do: get-at, key: k1, node: 3, number: 24}
  - {at: 8.730382s, client: 1, do: pages, number: 132}
  - {at: 8.78361s, client: 1, do: get, key: k1, number: 30}
  - {at: 8.792724s, client: 2, do: put, key: k1, number: 192}
  - {at: 8.796411s, client: 1, do: get, key: k1, number: 213}
  - {at: 8.843559s, client: 1, do: get, key: k1, number: 487}
  - {at: 8.843911s, client: 3, do: get, key: k1, number: 37}
  - {at: 8.845392s, client: 1, do: txn, key: k1, number: 317}
  - {at: 8.876737s, client: 3, do: put, key: k1, number: 25, keyed: true}
  - {at: 8.885088s, client: 2, do: txn, key: k1, number: 78}
  - {at: 8.913803s, client: 3, do: get, key: k1, number: 170}
  - {at: 8.914625s, client: 3, do: delete, key: k1, number: 453}
  - {at: 8.945478s, client: 2, do: delete, key: k1, number: 102, keyed: true}
  - {at: 8.949511s, client: 3, do: delete, key: k1, number: 1}
  - {at: 8.968267s, client: 1, do: delete, key: k1, number: 345, keyed: true}
  - {at: 8.981097s, client: 2, do: put, key: k1, number: 499, keyed: true}
  - {at: 8.997869s, client: 2, do: txn, key: k1, number: 241}
  - {at: 9.042345s, client: 1, do: delete, key: k1, number: 148, keyed: true}
  - {at: 9.095795s, client: 1, do: get, key: k1, number: 233}
  - {at: 9.121969s, client: 2, do: txn, key: k1, number: 420}
  - {at: 9.126477s, client: 1, do: txn, key: k1, number: 19, keyed: true}
  - {at: 9.253575s, client: 3, do: again, number: 565}
  - {at: 9.40749s, client: 1, do: get, key: k1, number: 356}
  - {at: 9.901038s, client: 2, do: pages, number: 283}
  - {at: 10.152487s, client: 3, do: put, key: k1, number: 247}
  - {at: 10.370048s, client: 2, do: get, key: k1, number: 42}
  - {at: 10.875064s, client: 2, do: delete, key: k1, number: 110, keyed: true}
  - {at: 11.061835s, client: 3, do: get-at, key: k1, node: 3, number: 141}
  - {at: 11.354009s, client: 3, do: delete, key: k1, number: 284, keyed: true}
  - {at: 11.358184s, client: 3, do: get, key: k1, number: 441}
  - {at: 12.837332s, client: 1, do: delete, key: k1, number: 397, keyed: true}
  - {at: 12.851202s, client: 2, do: txn, key: k1, number: 184, keyed: true}
  - {at: 13.006872s, client: 1, do: put-if-present, key: k1, number: 56, keyed: true}
  - {at: 13.215364s, client: 1, do: txn, key: k1, number: 532}
  - {at: 13.474284s, client: 3, do: get, key: k1, number: 400}
  - {at: 13.828289s, client: 2, do: clear, key: k1, number: 250}
  - {at: 14.227748s, client: 3, do: delete, key: k1, number: 299, keyed: true}
  - {at: 14.815897s, client: 3, do: txn, key: k1, number: 526}
  - {at: 14.823953s, client: 1, do: get-at, key: k1, node: 4, number: 221}
  - {at: 14.841678s, client: 2, do: txn, key: k1, number: 249, keyed: true}
  - {at: 14.847816s, client: 2, do: txn, key: k1, number: 515, keyed: true}
  - {at: 14.859267s, client: 2, do: clear, key: k1, number: 451}
  - {at: 14.874579s, client: 2, do: txn, key: k1, number: 495, keyed: true}
  - {at: 14.883528s, client: 1, do: get-at, key: k1, node: 6, number: 429}
  - {at: 14.896574s, client: 1, do: txn, key: k1, number: 265, keyed: true}
  - {at: 14.896649s, client: 2, do: again, number: 567}
  - {at: 14.898938s, client: 2, do: put, key: k1, number: 309}
  - {at: 14.934367s, client: 3, do: txn, key: k1, number: 92, keyed: true}
  - {at: 14.935516s, client: 3, do: put, key: k1, number: 421, keyed: true}
  - {at: 14.940437s, client: 3, do: delete, key: k1, number: 538}
  - {at: 14.95868s, client: 3, do: delete, key: k1, number: 41, keyed: true}
  - {at: 14.9723s, client: 3, do: delete, key: k1, number: 327}
  - {at: 14.975045s, client: 3, do: delete, key: k1, number: 391}
  - {at: 14.98714s, client: 2, do: get, key: k1, number: 11}
  - {at: 14.992417s, client: 2, do: clear, key: k1, number: 140}
  - {at: 15.054328s, client: 3, do: clear, key: k1, number: 128, keyed: true}
  - {at: 15.071509s, client: 2, do: delete, key: k1, number: 168}
  - {at: 15.074531s, client: 1, do: put, key: k1, number: 59, keyed: true}
  - {at: 15.102408s, client: 2, do: txn, key: k1, number: 424, keyed: true}
  - {at: 15.181188s, client: 3, do: get-at, key: k1, node: 2, number: 374}
  - {at: 15.236962s, client: 1, do: delete, key: k1, number: 465}
  - {at: 15.258508s, client: 3, do: get, key: k1, number: 205}
  - {at: 15.266359s, client: 3, do: get, key: k1, number: 301}
  - {at: 15.295003s, client: 2, do: get, key: k1, number: 291}
  - {at: 15.584603s, client: 3, do: again, number: 566}
  - {at: 15.624401s, client: 3, do: get-at, key: k1, node: 3, number: 9}
  - {at: 15.780243s, client: 2, do: delete, key: k1, number: 493, keyed: true}
  - {at: 15.837918s, client: 2, do: put, key: k1, number: 511, keyed: true}
  - {at: 16.082145s, client: 1, do: get, key: k1, number: 90}
  - {at: 16.212282s, client: 2, do: txn, key: k1, number: 531}
  - {at: 16.214848s, client: 2, do: delete, key: k1, number: 426, keyed: true}
  - {at: 16.477698s, client: 3, do: get, key: k1, number: 387}
  - {at: 16.710722s, client: 1, do: delete, key: k1, number: 304}
  - {at: 16.723093s, client: 3, do: again, number: 568}
  - {at: 16.976854s, client: 2, do: get-at, key: k1, node: 5, number: 504}
  - {at: 16.987013s, client: 1, do: put, key: k1, number: 121, keyed: true}
  - {at: 17.002357s, client: 3, do: put-if-present, key: k1, number: 483}
  - {at: 17.029687s, client: 2, do: txn, key: k1, number: 368}
  - {at: 17.052323s, client: 3, do: delete, key: k1, number: 200}
  - {at: 17.069023s, client: 2, do: txn, key: k1, number: 134}
  - {at: 17.073753s, client: 1, do: txn, key: k1, number: 274, keyed: true}
  - {at: 17.108281s, client: 3, do: txn, key: k1, number: 248}
  - {at: 17.112103s, client: 3, do: put, key: k1, number: 404}
  - {at: 17.141854s, client: 3, do: put, key: k1, number: 133, keyed: true}
  - {at: 17.189309s, client: 3, do: put, key: k1, number: 470}
  - {at: 17.196729s, client: 3, do: delete, key: k1, number: 364}
  - {at: 17.209068s, client: 1, do: put-if-present, key: k1, number: 456}
  - {at: 17.217353s, client: 3, do: txn, key: k1, number: 209, keyed: true}
  - {at: 17.220518s, client: 1, do: again, number: 569}
  - {at: 17.226172s, client: 2, do: put, key: k1, number: 53, keyed: true}
  - {at: 17.289482s, client: 1, do: put, key: k1, number: 267}
  - {at: 17.307904s, client: 1, do: txn, key: k1, number: 234, keyed: true}
  - {at: 17.318895s, client: 3, do: put, key: k1, number: 449, keyed: true}
  - {at: 17.344653s, client: 1, do: txn, key: k1, number: 505, keyed: true}
  - {at: 17.393257s, client: 2, do: txn, key: k1, number: 236}
  - {at: 17.41559s, client: 1, do: put-if-present, key: k1, number: 18, keyed: true}
  - {at: 17.428851s, client: 1, do: put-if-present, key: k1, number: 253}
  - {at: 17.629069s, client: 1, do: txn, key: k1, number: 362}
  - {at: 17.642323s, client: 1, do: put, key: k1, number: 480}
  - {at: 17.662646s, client: 3, do: txn, key: k1, number: 139}
  - {at: 17.66713s, client: 2, do: txn, key: k1, number: 173, keyed: true}
  - {at: 17.681012s, client: 3, do: get-at, key: k1, node: 4, number: 130}
  - {at: 17.697128s, client: 3, do: put, key: k1, number: 228, keyed: true}
  - {at: 17.70114s, client: 3, do: txn, key: k1, number: 271}
  - {at: 17.703856s, client: 3, do: delete, key: k1, number: 433}
  - {at: 17.716177s, client: 3, do: put, key: k1, number: 406, keyed: true}
  - {at: 17.738152s, client: 2, do: put, key: k1, number: 343}
  - {at: 17.76298s, client: 3, do: get, key: k1, number: 28}
  - {at: 17.785881s, client: 1, do: txn, key: k1, number: 408, keyed: true}
  - {at: 17.792839s, client: 2, do: get, key: k1, number: 16}
  - {at: 17.794308s, client: 3, do: delete, key: k1, number: 462}
  - {at: 17.803271s, client: 2, do: delete, key: k1, number: 286}
  - {at: 17.829793s, client: 2, do: put-if-present, key: k1, number: 448, keyed: true}
  - {at: 17.859211s, client: 1, do: get, key: k1, number: 261}
  - {at: 17.865787s, client: 2, do: txn, key: k1, number: 341, keyed: true}
  - {at: 17.866074s, client: 2, do: put-if-present, key: k1, number: 472, keyed: true}
  - {at: 17.949827s, client: 2, do: put, key: k1, number: 395}
  - {at: 17.98307s, client: 1, do: txn, key: k1, number: 150, keyed: true}
  - {at: 17.987956s, client: 3, do: again, number: 570}
  - {at: 17.988536s, client: 2, do: txn, key: k1, number: 337, keyed: true}
  - {at: 18.013503s, client: 1, do: put-if-present, key: k1, number: 342}
  - {at: 18.01379s, client: 1, do: delete, key: k1, number: 226, keyed: true}
  - {at: 18.020881s, client: 1, do: txn, key: k1, number: 51}
  - {at: 18.032411s, client: 2, do: delete, key: k1, number: 485, keyed: true}
  - {at: 18.098796s, client: 3, do: get, key: k1, number: 52}
  - {at: 18.113902s, client: 2, do: get, key: k1, number: 399}
  - {at: 18.199599s, client: 1, do: again, number: 572}
  - {at: 18.429295s, client: 1, do: put-if-present, key: k1, number: 152, keyed: true}
  - {at: 18.42934s, client: 3, do: again, number: 571}
  - {at: 18.761272s, client: 1, do: again, number: 573}
  - {at: 18.811396s, client: 1, do: delete, key: k1, number: 321}
  - {at: 18.872022s, client: 3, do: put, key: k1, target: deposed, number: 543}
  - {at: 18.873887s, client: 2, do: put, key: k1, target: deposed, number: 544}
  - {at: 19.236096s, client: 1, do: transfer, node: 3, number: 559}
  - {at: 19.498454s, client: 3, do: txn, key: k1, number: 179, keyed: true}
  - {at: 19.515753s, client: 2, do: put-if-present, key: k1, number: 190, keyed: true}
  - {at: 19.525625s, client: 3, do: get, key: k1, number: 244}
  - {at: 19.53857s, client: 3, do: pages, number: 212}
  - {at: 19.54004s, client: 1, do: txn, key: k1, number: 458, keyed: true}
  - {at: 19.555334s, client: 2, do: put-if-present, key: k1, number: 127, keyed: true}
  - {at: 19.561578s, client: 1, do: put, key: k1, number: 422}
  - {at: 19.564105s, client: 3, do: txn, key: k1, number: 101}
  - {at: 19.591344s, client: 3, do: get-at, key: k1, node: 2, number: 6}
  - {at: 19.600247s, client: 1, do: delete, key: k1, number: 490, keyed: true}
  - {at: 19.600257s, client: 3, do: txn, key: k1, number: 138, keyed: true}
  - {at: 19.618919s, client: 3, do: txn, key: k1, number: 89, keyed: true}
  - {at: 19.624119s, client: 2, do: put-if-present, key: k1, number: 116, keyed: true}
  - {at: 19.624768s, client: 2, do: put-if-present, key: k1, number: 303}
  - {at: 19.63545s, client: 1, do: get, key: k1, number: 266}
  - {at: 19.636293s, client: 1, do: txn, key: k1, number: 155}
  - {at: 19.639778s, client: 3, do: put, key: k1, number: 107}
  - {at: 19.673778s, client: 2, do: put, key: k1, number: 201, keyed: true}
  - {at: 19.697703s, client: 1, do: txn, key: k1, number: 529, keyed: true}
  - {at: 19.702739s, client: 1, do: put, key: k1, number: 300}
  - {at: 19.7034s, client: 3, do: delete, key: k1, number: 479}
  - {at: 19.721909s, client: 2, do: delete, key: k1, number: 14, keyed: true}
  - {at: 19.722681s, client: 1, do: delete, key: k1, number: 506}
  - {at: 19.729013s, client: 2, do: get, key: k1, number: 199}
  - {at: 19.736178s, client: 2, do: put, key: k1, number: 437}
  - {at: 19.738955s, client: 2, do: get, key: k1, number: 333}
  - {at: 19.764651s, client: 3, do: put-if-present, key: k1, number: 378}
  - {at: 19.810856s, client: 3, do: get, key: k1, number: 464}
  - {at: 19.830237s, client: 3, do: put, key: k1, number: 289}
  - {at: 19.833359s, client: 1, do: delete, key: k1, number: 258, keyed: true}
  - {at: 19.836927s, client: 2, do: again, number: 575}
  - {at: 19.850668s, client: 2, do: txn, key: k1, number: 298, keyed: true}
  - {at: 19.852858s, client: 1, do: put-if-present, key: k1, number: 70, keyed: true}
  - {at: 19.853823s, client: 2, do: get, key: k1, number: 242}
  - {at: 19.904965s, client: 2, do: txn, key: k1, number: 371}
  - {at: 19.908152s, client: 1, do: put, key: k1, number: 149, keyed: true}
  - {at: 19.911089s, client: 3, do: delete, key: k1, number: 355}
  - {at: 19.980587s, client: 2, do: delete, key: k1, number: 125}
  - {at: 20.306713s, client: 2, do: again, number: 574}
  - {at: 21.22396s, client: 1, do: delete, key: k1, number: 96}
  - {at: 21.26541s, client: 2, do: txn, key: k1, number: 540}
  - {at: 21.811463s, client: 2, do: put, key: k1, number: 372, keyed: true}
  - {at: 23.144022s, client: 1, do: get, key: k1, number: 256}
  - {at: 23.157535s, client: 2, do: get-at, key: k1, node: 3, number: 382}
  - {at: 23.653964s, client: 2, do: put-if-present, key: k1, number: 143}
  - {at: 24.482921s, client: 3, do: txn, key: k1, number: 311, keyed: true}
  - {at: 24.637022s, client: 3, do: txn, key: k1, number: 87}
  - {at: 24.694081s, client: 3, do: delete, key: k1, number: 88, keyed: true}
  - {at: 24.720441s, client: 1, do: put, key: k1, target: deposed, number: 548}
  - {at: 24.727316s, client: 2, do: txn, key: k1, number: 153, keyed: true}
  - {at: 24.739342s, client: 2, do: delete, key: k1, number: 498, keyed: true}
  - {at: 24.743105s, client: 2, do: get, key: k1, number: 86}
  - {at: 24.752905s, client: 1, do: delete, key: k1, number: 474}
  - {at: 24.759893s, client: 2, do: txn, key: k1, number: 264}
  - {at: 24.766502s, client: 3, do: put-if-present, key: k1, number: 204}
  - {at: 24.779496s, client: 1, do: txn, key: k1, number: 167, keyed: true}
  - {at: 24.7821s, client: 1, do: put-if-present, key: k1, number: 373, keyed: true}
  - {at: 24.805725s, client: 3, do: delete, key: k1, number: 223}
  - {at: 24.807276s, client: 1, do: put, key: k1, target: deposed, number: 547}
  - {at: 24.817763s, client: 1, do: txn, key: k1, number: 259, keyed: true}
  - {at: 24.849989s, client: 3, do: pages, number: 231}
  - {at: 24.870622s, client: 2, do: txn, key: k1, number: 427, keyed: true}
  - {at: 24.881966s, client: 1, do: get-at, key: k1, node: 6, number: 393}
  - {at: 24.884259s, client: 2, do: get, key: k1, number: 430}
  - {at: 24.902405s, client: 1, do: txn, key: k1, number: 407, keyed: true}
  - {at: 24.951393s, client: 1, do: get, key: k1, number: 534}
  - {at: 24.957082s, client: 1, do: txn, key: k1, number: 43}
  - {at: 24.957132s, client: 1, do: put, key: k1, number: 443, keyed: true}
  - {at: 24.962033s, client: 2, do: delete, key: k1, number: 144, keyed: true}
  - {at: 24.965401s, client: 3, do: txn, key: k1, number: 360}
  - {at: 24.97183s, client: 3, do: put, key: k1, target: deposed, number: 545}
  - {at: 25.018352s, client: 3, do: put, key: k1, target: deposed, number: 546}
  - {at: 25.024619s, client: 2, do: get-at, key: k1, node: 4, number: 165}
  - {at: 25.037966s, client: 1, do: txn, key: k1, number: 324}
  - {at: 25.045875s, client: 2, do: delete, key: k1, number: 35, keyed: true}
  - {at: 25.060632s, client: 2, do: put, key: k1, number: 344}
  - {at: 25.075037s, client: 2, do: pages, number: 27}
  - {at: 25.076788s, client: 3, do: txn, key: k1, number: 296, keyed: true}
  - {at: 25.112903s, client: 1, do: txn, key: k1, number: 225}
  - {at: 25.306692s, client: 3, do: again, number: 576}
  - {at: 25.39698s, client: 1, do: again, number: 578}
  - {at: 25.593225s, client: 1, do: put-if-present, key: k1, number: 405, keyed: true}
  - {at: 25.697203s, client: 1, do: again, number: 577}
  - {at: 26.536884s, client: 1, do: get, key: k1, number: 210}
  - {at: 26.624103s, client: 1, do: put, key: k1, number: 466, keyed: true}
  - {at: 26.907704s, client: 2, do: get-at, key: k1, node: 4, number: 46}
  - {at: 26.976863s, client: 1, do: get, key: k1, number: 47}
  - {at: 27.699868s, client: 3, do: txn, key: k1, number: 164}
  - {at: 27.92864s, client: 2, do: put, key: k1, target: deposed, number: 555}
  - {at: 27.953005s, client: 2, do: put-if-present, key: k1, number: 415, keyed: true}
  - {at: 28.008279s, client: 2, do: put, key: k1, number: 268, keyed: true}
  - {at: 28.018846s, client: 2, do: get, key: k1, number: 75}
  - {at: 28.021055s, client: 1, do: put, key: k1, number: 111}
  - {at: 28.025975s, client: 1, do: txn, key: k1, number: 71}
  - {at: 28.035857s, client: 2, do: get, key: k1, number: 447}
  - {at: 28.066567s, client: 2, do: delete, key: k1, number: 34, keyed: true}
  - {at: 28.066627s, client: 1, do: delete, key: k1, number: 369, keyed: true}
  - {at: 28.07669s, client: 1, do: put-if-present, key: k1, number: 431, keyed: true}
  - {at: 28.090178s, client: 1, do: delete, key: k1, number: 279}
  - {at: 28.093883s, client: 2, do: txn, key: k1, number: 377}
  - {at: 28.095525s, client: 1, do: txn, key: k1, number: 227, keyed: true}
  - {at: 28.098082s, client: 3, do: put, key: k1, target: deposed, number: 551}
  - {at: 28.111098s, client: 3, do: put, key: k1, target: deposed, number: 556}
  - {at: 28.116409s, client: 3, do: put, key: k1, target: deposed, number: 552}
  - {at: 28.124645s, client: 2, do: delete, key: k1, number: 302}
  - {at: 28.148293s, client: 1, do: delete, key: k1, number: 442}
  - {at: 28.205102s, client: 1, do: get-at, key: k1, node: 3, number: 194}
  - {at: 28.207523s, client: 2, do: get-at, key: k1, node: 2, number: 206}
  - {at: 28.224695s, client: 1, do: put, key: k1, target: deposed, number: 554}
  - {at: 28.231844s, client: 3, do: put, key: k1, target: deposed, number: 549}
  - {at: 28.26117s, client: 2, do: get, key: k1, number: 486}
  - {at: 28.279994s, client: 3, do: clear, key: k1, number: 80}
  - {at: 28.281716s, client: 2, do: clear, key: k1, number: 315, keyed: true}
  - {at: 28.30316s, client: 2, do: put, key: k1, number: 240, keyed: true}
  - {at: 28.308454s, client: 1, do: put, key: k1, target: deposed, number: 550}
  - {at: 28.331473s, client: 2, do: get, key: k1, number: 502}
  - {at: 28.333726s, client: 2, do: put, key: k1, number: 95, keyed: true}
  - {at: 28.336721s, client: 3, do: txn, key: k1, number: 246}
  - {at: 28.369481s, client: 2, do: txn, key: k1, number: 222, keyed: true}
  - {at: 28.370706s, client: 1, do: put, key: k1, number: 81}
  - {at: 28.371757s, client: 2, do: put-if-present, key: k1, number: 402}
  - {at: 28.385041s, client: 1, do: put-if-present, key: k1, number: 218, keyed: true}
  - {at: 28.395688s, client: 2, do: get, key: k1, number: 305}
  - {at: 28.409262s, client: 1, do: delete, key: k1, number: 13}
  - {at: 28.418278s, client: 1, do: put, key: k1, number: 3, keyed: true}
  - {at: 28.42503s, client: 3, do: get-at, key: k1, node: 2, number: 383}
  - {at: 28.428915s, client: 1, do: pages, number: 512}
  - {at: 28.439727s, client: 3, do: delete, key: k1, number: 455, keyed: true}
  - {at: 28.445445s, client: 2, do: put-if-present, key: k1, number: 278}
  - {at: 28.451741s, client: 2, do: put-if-present, key: k1, number: 255, keyed: true}
  - {at: 28.484641s, client: 1, do: get, key: k1, number: 243}
  - {at: 28.493482s, client: 3, do: delete, key: k1, number: 160}
  - {at: 28.499337s, client: 1, do: put-if-present, key: k1, number: 187, keyed: true}
  - {at: 28.806129s, client: 3, do: again, number: 579}
  - {at: 29.058837s, client: 3, do: get, key: k1, number: 348}
  - {at: 29.682888s, client: 1, do: transfer, node: 3, number: 561}
  - {at: 29.907068s, client: 3, do: put-if-present, key: k1, number: 339}
  - {at: 30.835699s, client: 2, do: get-at, key: k1, node: 2, number: 31}
  - {at: 30.885516s, client: 1, do: txn, key: k1, number: 517}
  - {at: 30.890186s, client: 1, do: put-if-present, key: k1, number: 500}
  - {at: 30.895326s, client: 3, do: txn, key: k1, number: 488, keyed: true}
  - {at: 30.906807s, client: 3, do: get, key: k1, number: 156}
  - {at: 30.928929s, client: 3, do: put, key: k1, number: 269}
  - {at: 30.931262s, client: 3, do: get, key: k1, number: 471}
  - {at: 30.958196s, client: 2, do: txn, key: k1, number: 450}
  - {at: 30.973564s, client: 1, do: txn, key: k1, number: 252, keyed: true}
  - {at: 30.97479s, client: 2, do: put, key: k1, number: 203}
  - {at: 30.983818s, client: 3, do: delete, key: k1, number: 314, keyed: true}
  - {at: 31.020146s, client: 2, do: pages, node: 5, number: 380}
  - {at: 31.03679s, client: 2, do: delete, key: k1, number: 444, keyed: true}
  - {at: 31.0437s, client: 3, do: txn, key: k1, number: 329}
  - {at: 31.045668s, client: 2, do: put-if-present, key: k1, number: 230, keyed: true}
  - {at: 31.049312s, client: 3, do: delete, key: k1, number: 439}
  - {at: 31.051587s, client: 2, do: delete, key: k1, number: 207, keyed: true}
  - {at: 31.061518s, client: 2, do: put, key: k1, number: 494}
  - {at: 31.104716s, client: 2, do: put-if-present, key: k1, number: 74, keyed: true}
  - {at: 31.116473s, client: 3, do: put-if-present, key: k1, number: 338, keyed: true}
  - {at: 31.118534s, client: 2, do: txn, key: k1, number: 386, keyed: true}
  - {at: 31.139288s, client: 1, do: get, key: k1, number: 262}
  - {at: 31.140022s, client: 2, do: delete, key: k1, number: 290}
  - {at: 31.1404s, client: 1, do: delete, key: k1, number: 4}
  - {at: 31.165756s, client: 3, do: txn, key: k1, number: 36}
  - {at: 31.167728s, client: 1, do: put-if-present, key: k1, number: 103, keyed: true}
  - {at: 31.172123s, client: 3, do: txn, key: k1, number: 84, keyed: true}
  - {at: 31.178854s, client: 3, do: get, key: k1, number: 276}
  - {at: 31.189104s, client: 2, do: delete, key: k1, number: 195}
  - {at: 31.192571s, client: 3, do: put, key: k1, number: 83}
  - {at: 31.198122s, client: 3, do: get, key: k1, number: 104}
  - {at: 31.216003s, client: 2, do: get-at, key: k1, node: 5, number: 518}
  - {at: 31.235804s, client: 2, do: txn, key: k1, number: 172, keyed: true}
  - {at: 31.242052s, client: 2, do: put, key: k1, number: 358}
  - {at: 31.249478s, client: 2, do: clear, key: k1, number: 79}
  - {at: 31.270621s, client: 2, do: get, key: k1, number: 124}
  - {at: 31.328183s, client: 1, do: again, number: 581}
  - {at: 31.625824s, client: 3, do: delete, key: k1, number: 281, keyed: true}
  - {at: 31.634202s, client: 3, do: again, number: 580}
  - {at: 31.863484s, client: 2, do: put, key: k1, number: 370}
  - {at: 32.156456s, client: 1, do: again, number: 582}
  - {at: 33.228851s, client: 2, do: get, key: k1, number: 161}
  - {at: 33.645857s, client: 3, do: txn, key: k1, number: 446, keyed: true}
  - {at: 33.924948s, client: 3, do: txn, key: k1, number: 328, keyed: true}
  - {at: 34.278583s, client: 1, do: put, key: k1, number: 273, keyed: true}
  - {at: 35.634792s, client: 3, do: txn, key: k1, number: 67, keyed: true}
  - {at: 35.89238s, client: 2, do: get, key: k1, number: 263}
  - {at: 35.894237s, client: 3, do: delete, key: k1, number: 123, keyed: true}
  - {at: 35.895968s, client: 1, do: clear, key: k1, number: 482}
  - {at: 35.934223s, client: 3, do: get, key: k1, number: 118}
  - {at: 35.980515s, client: 3, do: get, key: k1, number: 237}
  - {at: 36.032186s, client: 3, do: put, key: k1, number: 117}
  - {at: 36.036166s, client: 3, do: clear, key: k1, number: 72}
  - {at: 36.039974s, client: 3, do: get, key: k1, number: 318}
  - {at: 36.057128s, client: 2, do: delete, key: k1, number: 522}
  - {at: 36.088683s, client: 2, do: put-if-present, key: k1, number: 220}
  - {at: 36.110768s, client: 3, do: get-at, key: k1, node: 2, number: 537}
  - {at: 36.127324s, client: 3, do: put, key: k1, number: 146, keyed: true}
  - {at: 36.136214s, client: 2, do: again, number: 583}
  - {at: 36.16405s, client: 1, do: get, key: k1, number: 376}
  - {at: 36.169991s, client: 1, do: delete, key: k1, number: 182}
  - {at: 36.207542s, client: 1, do: put-if-present, key: k1, number: 45, keyed: true}
  - {at: 36.212119s, client: 1, do: put, key: k1, number: 521}
  - {at: 36.221611s, client: 3, do: get-at, key: k1, node: 6, number: 69}
  - {at: 36.242296s, client: 1, do: put-if-present, key: k1, number: 359, keyed: true}
  - {at: 36.242376s, client: 1, do: delete, key: k1, number: 54}
  - {at: 36.249357s, client: 2, do: put, key: k1, number: 260}
  - {at: 36.267834s, client: 1, do: put-if-present, key: k1, number: 40, keyed: true}
  - {at: 36.272938s, client: 3, do: get, key: k1, number: 181}
  - {at: 36.275691s, client: 3, do: txn, key: k1, number: 520, keyed: true}
  - {at: 36.285348s, client: 3, do: again, number: 585}
  - {at: 36.288223s, client: 3, do: txn, key: k1, number: 26}
  - {at: 36.342887s, client: 2, do: put-if-present, key: k1, number: 322, keyed: true}
  - {at: 36.356697s, client: 3, do: delete, key: k1, number: 432}
  - {at: 36.417885s, client: 2, do: again, number: 584}
  - {at: 36.691308s, client: 3, do: get, key: k1, number: 169}
  - {at: 37.483697s, client: 3, do: get, key: k1, number: 277}
  - {at: 37.621432s, client: 1, do: get, key: k1, number: 282}
  - {at: 37.888735s, client: 2, do: get-at, key: k1, node: 6, number: 108}
  - {at: 38.490939s, client: 3, do: delete, key: k1, number: 245}
  - {at: 38.528997s, client: 2, do: pages, node: 3, number: 416}
  - {at: 38.617236s, client: 2, do: get-at, key: k1, node: 3, number: 109}
  - {at: 38.685051s, client: 1, do: put-if-present, key: k1, number: 473, keyed: true}
  - {at: 38.69417s, client: 1, do: delete, key: k1, number: 178}
  - {at: 38.722851s, client: 3, do: delete, key: k1, number: 379}
  - {at: 38.768033s, client: 2, do: txn, key: k1, number: 385}
  - {at: 38.770864s, client: 3, do: get-at, key: k1, node: 6, number: 516}
  - {at: 38.786551s, client: 3, do: put, key: k1, number: 510, keyed: true}
  - {at: 38.787263s, client: 2, do: put, key: k1, number: 413, keyed: true}
  - {at: 38.846655s, client: 3, do: get, key: k1, number: 535}
  - {at: 38.84762s, client: 2, do: put-if-present, key: k1, number: 294}
  - {at: 38.871751s, client: 3, do: txn, key: k1, number: 216}
  - {at: 38.898735s, client: 3, do: add, node: 6, number: 557}
  - {at: 38.928276s, client: 3, do: txn, key: k1, number: 73, keyed: true}
  - {at: 38.928513s, client: 3, do: clear, key: k1, number: 135}
  - {at: 38.936007s, client: 2, do: again, number: 586}
  - {at: 38.941337s, client: 2, do: txn, key: k1, number: 163}
  - {at: 38.944688s, client: 3, do: put-if-present, key: k1, number: 306}
  - {at: 38.953396s, client: 3, do: get, key: k1, number: 375}
  - {at: 38.98487s, client: 3, do: get, key: k1, number: 198}
  - {at: 38.992384s, client: 1, do: txn, key: k1, number: 17}
  - {at: 39.016525s, client: 2, do: get, key: k1, number: 323}
  - {at: 39.032445s, client: 1, do: delete, key: k1, number: 410, keyed: true}
  - {at: 39.035112s, client: 1, do: delete, key: k1, number: 533}
  - {at: 39.059155s, client: 3, do: txn, key: k1, number: 257}
  - {at: 39.07407s, client: 2, do: get, key: k1, number: 112}
  - {at: 39.075999s, client: 1, do: clear, key: k1, number: 392}
  - {at: 39.681814s, client: 3, do: get, key: k1, number: 349}
  - {at: 39.801914s, client: 2, do: txn, key: k1, number: 361, keyed: true}
  - {at: 39.895304s, client: 1, do: get, key: k1, number: 528}
  - {at: 39.961781s, client: 1, do: txn, key: k1, number: 489, keyed: true}
  - {at: 4.226453s, client: 1, do: replace, node: 3, number: 610}
  - {at: 5.877088s, client: 2, do: promote, node: 3, number: 611}
  - {at: 23.384746s, client: 3, do: promote, node: 4, number: 612}
