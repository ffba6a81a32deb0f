# With the bug mark-not-durable of sim/bugs (the log's segments go before the snapshot mark that makes them void is durable)
# this life fails the check "durability".
version: 1
seed: 239
profile: standard
nodes: 5
spares: 2
safety: 41.907s
liveness: 161.308s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 50
  entry_bytes: 2000
  entry_commands: 3
  message_bytes: 300
  inflight: 1
  apply_bytes: 1
  pending: 5
  read_retry_ticks: 2
  maintain_steps: 1
  snapshot_entries: 100
  snapshot_bytes: 5000
  tail_entries: 10
  segment_bytes: 4096
network:
  latency_min: 500us
  latency_max: 20ms
disk:
  sync_min: 100us
  sync_max: 2ms
clients:
  count: 8
  pipeline: 4
  sessions: true
  attempt: 500ms
  deadline: 10s
faults:
  - {at: 5.829384s, for: 2.52746s, do: stop, node: leader}
  - {at: 8.03257s, for: 5.33443s, do: partition, groups: [[5, 6, 7], [1, 2, 3, 4]]}
  - {at: 14.53557s, for: 5.052891s, do: rot, node: rising, part: tail}
  - {at: 19.530453s, for: 3.493203s, do: pause, node: rising}
  - {at: 22.939818s, for: 1.065514s, do: duplicate, ppm: 200000}
  - {at: 26.738957s, for: 53.301ms, do: ring}
  - {at: 26.834021s, for: 2.825287s, do: pause, node: "3"}
  - {at: 29.702132s, for: 17.162ms, do: rot, node: follower, part: end}
  - {at: 30.326498s, for: 1.657799s, do: partition, groups: [[4, 5, 6, 7], [1, 2, 3]]}
  - {at: 32.678146s, for: 8.967844s, do: one-way, node: leader}
  - {at: 32.737803s, for: 9.168626s, do: stop, node: "5"}
  - {at: 35.737803s, for: 6.168626s, do: rot, node: "5", part: end}
operations:
  - {at: 57.398ms, client: 6, do: put, key: k1, number: 15}
  - {at: 483.778ms, client: 8, do: put, key: k1, number: 369}
  - {at: 1.539959s, client: 1, do: put-if-present, key: k1, number: 320}
  - {at: 1.875966s, client: 6, do: swap, key: k1, number: 110}
  - {at: 2.353878s, client: 2, do: put-if-present, key: k1, number: 382}
  - {at: 2.604853s, client: 3, do: get-stale, key: k1, node: 5, number: 28}
  - {at: 2.802451s, client: 4, do: get, key: k1, number: 4}
  - {at: 3.209951s, client: 5, do: swap, key: k1, number: 253}
  - {at: 4.306593s, client: 8, do: put, key: k1, number: 119}
  - {at: 4.307259s, client: 5, do: put, key: k1, number: 374}
  - {at: 4.307713s, client: 4, do: get, key: k1, number: 19}
  - {at: 4.308702s, client: 7, do: swap, key: k1, number: 208}
  - {at: 4.309582s, client: 7, do: get, key: k1, number: 18}
  - {at: 4.311911s, client: 8, do: delete, key: k1, number: 363}
  - {at: 4.312784s, client: 8, do: swap, key: k1, number: 156}
  - {at: 4.313162s, client: 8, do: put, key: k1, number: 87}
  - {at: 4.315147s, client: 8, do: put-if-absent, key: k1, number: 269}
  - {at: 4.465385s, client: 8, do: get-stale, key: k1, node: 5, number: 311}
  - {at: 4.465788s, client: 7, do: put, key: k1, number: 5}
  - {at: 4.468573s, client: 6, do: get, key: k1, number: 135}
  - {at: 5.588015s, client: 6, do: swap, key: k1, number: 383}
  - {at: 5.589239s, client: 8, do: put-if-absent, key: k1, number: 75}
  - {at: 5.59102s, client: 8, do: put, key: k1, number: 22}
  - {at: 5.591865s, client: 8, do: get, key: k1, number: 328}
  - {at: 5.592045s, client: 4, do: put, key: k1, number: 47}
  - {at: 5.592777s, client: 4, do: get-stale, key: k1, node: 6, number: 284}
  - {at: 5.595342s, client: 7, do: swap, key: k1, number: 199}
  - {at: 5.597357s, client: 1, do: get-at, key: k1, node: 3, number: 308}
  - {at: 6.072671s, client: 7, do: get-stale, key: k1, node: 3, number: 261}
  - {at: 6.077899s, client: 3, do: get-stale, key: k1, node: 4, number: 35}
  - {at: 6.557958s, client: 4, do: get-stale, key: k1, node: 5, number: 270}
  - {at: 6.559919s, client: 6, do: get, key: k1, number: 127}
  - {at: 6.560144s, client: 6, do: delete-swap, key: k1, number: 298}
  - {at: 6.563047s, client: 3, do: get-at, key: k1, node: 2, number: 399}
  - {at: 6.564367s, client: 1, do: get, key: k1, number: 396}
  - {at: 6.565354s, client: 1, do: get, key: k1, number: 397}
  - {at: 6.566059s, client: 5, do: get, key: k1, number: 373}
  - {at: 6.854528s, client: 2, do: get-stale, key: k1, node: 1, number: 219}
  - {at: 7.034788s, client: 7, do: swap, key: k1, number: 46}
  - {at: 7.036023s, client: 1, do: get, key: k1, number: 312}
  - {at: 7.038434s, client: 8, do: put-if-present, key: k1, number: 89}
  - {at: 7.038663s, client: 1, do: delete, key: k1, number: 170}
  - {at: 7.060431s, client: 6, do: get-stale, key: k1, node: 6, number: 333}
  - {at: 7.40009s, client: 6, do: get-stale, key: k1, node: 7, number: 82}
  - {at: 8.009482s, client: 7, do: get-stale, key: k1, node: 1, number: 88}
  - {at: 8.010395s, client: 1, do: put, key: k1, number: 285}
  - {at: 8.011224s, client: 4, do: get, key: k1, number: 375}
  - {at: 8.01314s, client: 4, do: put, key: k1, number: 114}
  - {at: 8.016533s, client: 5, do: put, key: k1, number: 289}
  - {at: 8.016986s, client: 5, do: get, key: k1, number: 249}
  - {at: 8.347708s, client: 2, do: put, key: k1, number: 129}
  - {at: 8.350461s, client: 6, do: get-stale, key: k1, node: 5, number: 332}
  - {at: 8.351416s, client: 3, do: put, key: k1, number: 184}
  - {at: 8.353545s, client: 6, do: get-at, key: k1, node: 5, number: 64}
  - {at: 8.355607s, client: 1, do: put, key: k1, number: 66}
  - {at: 8.35566s, client: 8, do: put-if-present, key: k1, number: 245}
  - {at: 8.355749s, client: 7, do: put-if-absent, key: k1, number: 130}
  - {at: 24.328825s, client: 4, do: get-at, key: k1, node: 1, number: 65}
  - {at: 24.62363s, client: 3, do: get-stale, key: k1, node: 1, number: 345}
  - {at: 24.623751s, client: 7, do: get, key: k1, number: 99}
  - {at: 24.624938s, client: 7, do: swap, key: k1, number: 395}
  - {at: 24.628042s, client: 1, do: get, key: k1, number: 83}
  - {at: 24.628424s, client: 7, do: put-if-absent, key: k1, number: 368}
  - {at: 24.629111s, client: 8, do: get-stale, key: k1, node: 4, number: 336}
  - {at: 24.629526s, client: 5, do: put-if-present, key: k1, number: 262}
  - {at: 24.629769s, client: 8, do: get, key: k1, number: 313}
  - {at: 24.731024s, client: 5, do: delete, key: k1, number: 77}
  - {at: 25.224094s, client: 8, do: put, key: k1, number: 304}
  - {at: 25.224476s, client: 6, do: delete, key: k1, number: 351}
  - {at: 25.226202s, client: 8, do: swap, key: k1, number: 154}
  - {at: 25.227352s, client: 1, do: delete-swap, key: k1, number: 337}
  - {at: 25.227512s, client: 8, do: put, key: k1, number: 197}
  - {at: 25.22845s, client: 7, do: put, key: k1, number: 354}
  - {at: 25.230141s, client: 8, do: get, key: k1, number: 329}
  - {at: 25.231096s, client: 4, do: get, key: k1, number: 181}
  - {at: 25.404624s, client: 1, do: swap, key: k1, number: 42}
  - {at: 26.010499s, client: 1, do: delete-swap, key: k1, number: 211}
  - {at: 26.012316s, client: 2, do: get, key: k1, number: 8}
  - {at: 26.013004s, client: 3, do: put-if-absent, key: k1, number: 263}
  - {at: 26.016587s, client: 5, do: put, key: k1, number: 62}
  - {at: 26.535328s, client: 6, do: put, key: k1, number: 358}
  - {at: 26.535494s, client: 4, do: swap, key: k1, number: 302}
  - {at: 26.535903s, client: 2, do: put, key: k1, number: 36}
  - {at: 26.537033s, client: 8, do: get, key: k1, number: 392}
  - {at: 26.54024s, client: 6, do: put, key: k1, number: 386}
  - {at: 26.540805s, client: 7, do: put, key: k1, number: 117}
  - {at: 26.542654s, client: 2, do: get-at, key: k1, node: 3, number: 277}
  - {at: 26.542672s, client: 3, do: get, key: k1, number: 90}
  - {at: 26.5429s, client: 1, do: swap, key: k1, number: 140}
  - {at: 26.887178s, client: 2, do: delete, key: k1, number: 393}
  - {at: 26.887324s, client: 2, do: delete, key: k1, number: 391}
  - {at: 26.887885s, client: 8, do: get-stale, key: k1, node: 5, number: 106}
  - {at: 32.408578s, client: 2, do: get-at, key: k1, node: 2, number: 340}
  - {at: 32.659136s, client: 8, do: swap, key: k1, number: 14}
  - {at: 33.072029s, client: 2, do: put, key: k1, number: 307}
  - {at: 33.730168s, client: 8, do: add, node: 7, number: 402}
  - {at: 33.870427s, client: 7, do: put-if-present, key: k1, number: 324}
  - {at: 33.870709s, client: 3, do: get-at, key: k1, node: 2, number: 215}
  - {at: 33.871271s, client: 5, do: get-stale, key: k1, node: 4, number: 17}
  - {at: 33.876142s, client: 6, do: swap, key: k1, number: 157}
  - {at: 34.004001s, client: 3, do: put, key: k1, number: 12}
  - {at: 34.098026s, client: 2, do: get, key: k1, number: 60}
  - {at: 34.202134s, client: 6, do: delete, key: k1, number: 71}
  - {at: 34.463593s, client: 6, do: delete-swap, key: k1, number: 137}
  - {at: 34.463865s, client: 2, do: swap, key: k1, number: 301}
  - {at: 34.466584s, client: 1, do: get, key: k1, number: 309}
  - {at: 34.467018s, client: 5, do: delete, key: k1, number: 256}
  - {at: 34.467706s, client: 4, do: put, key: k1, number: 31}
  - {at: 34.468029s, client: 4, do: get-stale, key: k1, node: 3, number: 325}
  - {at: 34.46948s, client: 8, do: put, key: k1, number: 164}
  - {at: 34.46983s, client: 8, do: put-if-absent, key: k1, number: 314}
  - {at: 34.516189s, client: 1, do: delete, key: k1, number: 123}
  - {at: 34.976532s, client: 6, do: get-stale, key: k1, node: 1, number: 241}
  - {at: 35.027898s, client: 8, do: put, key: k1, number: 192}
  - {at: 35.029511s, client: 6, do: put-if-absent, key: k1, number: 228}
  - {at: 35.029692s, client: 2, do: get-at, key: k1, node: 2, number: 251}
