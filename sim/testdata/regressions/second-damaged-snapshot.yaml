# Once showed: a false alarm. A node pauses before it replaces a second damaged snapshot, and the follower that waited counted as undisturbed.
version: 1
seed: 4285985135
profile: etcd
nodes: 5
spares: 1
safety: 39.101s
liveness: 30s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 50
  entry_commands: 3
  inflight: 8
  maintain_steps: 4
  snapshot_entries: 50
  snapshot_bytes: 5000
  tail_entries: 1
  segment_bytes: 1024
  sessions_max: 8
network:
  latency_min: 500us
  latency_max: 1ms
disk:
  sync_min: 100us
  sync_max: 2ms
clients:
  count: 5
  pipeline: 8
  sessions: true
  attempt: 500ms
  deadline: 2s
  padding: 50
  padding_every: 2
  watchers: 3
  controllers: 2
  etcd_watchers: 1
faults:
  - {at: 0s, for: 39.101s, do: cancel, ppm: 125000}
  - {at: 2.36745s, for: 6.32221s, do: disk-error, node: leader, op: syncdir, nth: 1}
  - {at: 6.361788s, for: 5.803482s, do: crash-at, node: leader, op: create, nth: 1}
  - {at: 12.476989s, for: 23.148ms, do: clock-jump, node: any, latency: 64.811ms}
  - {at: 15.870064s, for: 7.621365s, do: disk-error, node: leader, op: remove, nth: 6}
  - {at: 15.876262s, for: 2.516916s, do: crash, node: follower}
  - {at: 20.796361s, for: 834.266ms, do: crash, node: leader}
  - {at: 25.702912s, when: sends-snapshot, do: snapshot-rots, node: itself}
  - {at: 27.629041s, when: votes, after: 62.349ms, for: 6.250279s, do: crash, node: leader}
  - {at: 29.457025s, for: 1.596937s, do: clog, node: leader}
  - {at: 35.807692s, when: sends-snapshot, do: snapshot-rots, node: itself}
operations:
  - {at: 94.636ms, client: 1, do: get-stale, key: k1, node: 3, number: 397}
  - {at: 122.417ms, client: 4, do: txn, key: k1, number: 238}
  - {at: 550.562ms, client: 2, do: delete-swap, key: k1, number: 371}
  - {at: 580.208ms, client: 1, do: txn, key: k1, number: 184}
  - {at: 737.583ms, client: 4, do: delete-swap, key: k1, number: 337}
  - {at: 818.725ms, client: 3, do: txn, key: k1, number: 93}
  - {at: 1.005164s, client: 3, do: delete, key: k1, number: 152}
  - {at: 1.026396s, client: 1, do: delete-swap, key: k1, number: 284}
  - {at: 1.630173s, client: 3, do: txn, key: k1, number: 246}
  - {at: 1.702748s, client: 3, do: list, key: k1, number: 44}
  - {at: 1.719711s, client: 2, do: delete, key: k1, number: 386}
  - {at: 2.110316s, client: 3, do: put-if-absent, key: k1, number: 187}
  - {at: 2.135061s, client: 3, do: get, key: k1, number: 342}
  - {at: 2.289513s, client: 4, do: get-stale, key: k1, node: 6, number: 38}
  - {at: 2.417309s, client: 1, do: txn, key: k1, number: 137}
  - {at: 2.65476s, client: 4, do: list, key: k1, number: 269}
  - {at: 2.681815s, client: 4, do: txn, key: k1, number: 327}
  - {at: 2.9402s, client: 3, do: get, key: k1, number: 223}
  - {at: 2.973814s, client: 5, do: txn, key: k1, number: 353}
  - {at: 3.043081s, client: 2, do: txn, key: k1, number: 392}
  - {at: 3.180439s, client: 1, do: list, key: k1, number: 356}
  - {at: 3.226751s, client: 1, do: get, key: k1, number: 140}
  - {at: 3.37897s, client: 1, do: get, key: k1, number: 135}
  - {at: 3.409383s, client: 5, do: get, key: k1, number: 42}
  - {at: 3.428233s, client: 4, do: txn, key: k1, number: 162}
  - {at: 3.690013s, client: 1, do: get, key: k1, number: 19}
  - {at: 3.878819s, client: 2, do: txn, key: k1, number: 109}
  - {at: 5.878045s, client: 1, do: txn, key: k1, number: 52}
  - {at: 6.089955s, client: 4, do: get-stale, key: k1, node: 4, number: 155}
  - {at: 6.173018s, client: 1, do: txn, key: k1, number: 322}
  - {at: 6.211848s, client: 5, do: delete, key: k1, number: 254}
  - {at: 6.232209s, client: 5, do: get, key: k1, number: 151}
  - {at: 6.249818s, client: 5, do: delete, key: k1, number: 339}
  - {at: 6.255424s, client: 4, do: txn, key: k1, number: 23}
  - {at: 6.342087s, client: 1, do: get, key: k1, number: 117}
  - {at: 6.370561s, client: 3, do: put, key: k1, number: 270}
  - {at: 7.795438s, client: 1, do: delete-swap, key: k1, number: 125}
  - {at: 8.686047s, client: 5, do: list, key: k1, number: 153}
  - {at: 8.720172s, client: 3, do: delete-swap, key: k1, number: 168}
  - {at: 8.899281s, client: 1, do: delete-swap, key: k1, number: 169}
  - {at: 9.036024s, client: 5, do: delete-swap, key: k1, number: 32}
  - {at: 9.192161s, client: 4, do: get, key: k1, number: 11}
  - {at: 9.486841s, client: 1, do: get, key: k1, number: 348}
  - {at: 9.511837s, client: 1, do: delete-swap, key: k1, number: 22}
  - {at: 9.763913s, client: 5, do: delete-swap, key: k1, number: 167}
  - {at: 9.780329s, client: 4, do: put-if-absent, key: k1, number: 207}
  - {at: 9.969878s, client: 1, do: get, key: k1, number: 233}
  - {at: 10.05767s, client: 1, do: delete-swap, key: k1, number: 400}
  - {at: 10.173113s, client: 1, do: delete-swap, key: k1, number: 84}
  - {at: 10.478802s, client: 4, do: get, key: k1, number: 305}
  - {at: 10.593183s, client: 1, do: put, key: k1, number: 120}
  - {at: 10.724675s, client: 4, do: txn, key: k1, number: 182}
  - {at: 10.74825s, client: 3, do: put-if-absent, key: k1, number: 287}
  - {at: 10.826297s, client: 4, do: clear, key: k1, number: 336}
  - {at: 10.979401s, client: 3, do: txn, key: k1, number: 398}
  - {at: 11.218669s, client: 2, do: txn, key: k1, number: 194}
  - {at: 11.282277s, client: 3, do: delete, key: k1, number: 330}
  - {at: 11.358271s, client: 1, do: delete, key: k1, number: 193}
  - {at: 11.6536s, client: 3, do: delete-swap, key: k1, number: 257}
  - {at: 11.673137s, client: 3, do: list, key: k1, number: 326}
  - {at: 11.731432s, client: 3, do: clear, key: k1, number: 15}
  - {at: 12.311865s, client: 1, do: put-if-absent, key: k1, number: 66}
  - {at: 12.470582s, client: 3, do: put, key: k1, number: 321}
  - {at: 12.499661s, client: 1, do: delete, key: k1, number: 368}
  - {at: 12.655533s, client: 2, do: put-if-absent, key: k1, number: 47}
  - {at: 12.714102s, client: 2, do: put, key: k1, number: 116}
  - {at: 12.720984s, client: 3, do: txn, key: k1, number: 277}
  - {at: 12.728951s, client: 5, do: put-if-absent, key: k1, number: 355}
  - {at: 12.764553s, client: 4, do: txn, key: k1, number: 260}
  - {at: 12.882912s, client: 5, do: get, key: k1, number: 105}
  - {at: 12.884674s, client: 5, do: put, key: k1, number: 101}
  - {at: 13.14344s, client: 2, do: get, key: k1, number: 200}
  - {at: 13.33551s, client: 3, do: put, key: k1, number: 358}
  - {at: 13.339301s, client: 4, do: txn, key: k1, number: 89}
  - {at: 13.505637s, client: 1, do: get, key: k1, number: 385}
  - {at: 13.558552s, client: 2, do: delete-swap, key: k1, number: 57}
  - {at: 13.746789s, client: 3, do: delete, key: k1, number: 283}
  - {at: 13.823364s, client: 2, do: delete, key: k1, number: 51}
  - {at: 13.879198s, client: 1, do: put-if-absent, key: k1, number: 198}
  - {at: 14.065131s, client: 5, do: txn, key: k1, number: 256}
  - {at: 14.39983s, client: 3, do: txn, key: k1, number: 17}
  - {at: 14.509613s, client: 3, do: put-if-absent, key: k1, number: 185}
  - {at: 14.715367s, client: 4, do: delete, key: k1, number: 222}
  - {at: 14.830797s, client: 3, do: get, key: k1, number: 170}
  - {at: 14.854648s, client: 4, do: get, key: k1, number: 119}
  - {at: 14.936487s, client: 4, do: txn, key: k1, number: 126}
  - {at: 15.134621s, client: 4, do: get, key: k1, number: 63}
  - {at: 15.698181s, client: 5, do: get, key: k1, number: 273}
  - {at: 15.707824s, client: 4, do: txn, key: k1, number: 351}
  - {at: 15.946011s, client: 3, do: delete, key: k1, number: 10}
  - {at: 16.043853s, client: 4, do: txn, key: k1, number: 59}
  - {at: 16.050687s, client: 4, do: txn, key: k1, number: 121}
  - {at: 16.361317s, client: 4, do: get-stale, key: k1, node: 5, number: 338}
  - {at: 16.713134s, client: 2, do: put-if-absent, key: k1, number: 41}
  - {at: 16.769812s, client: 3, do: txn, key: k1, number: 264}
  - {at: 16.810642s, client: 2, do: get, key: k1, number: 289}
  - {at: 16.979952s, client: 4, do: get-stale, key: k1, node: 1, number: 188}
  - {at: 17.088354s, client: 4, do: delete, key: k1, number: 40}
  - {at: 17.151789s, client: 3, do: put-if-absent, key: k1, number: 211}
  - {at: 17.673636s, client: 5, do: put-if-absent, key: k1, number: 276}
  - {at: 17.777454s, client: 3, do: txn, key: k1, number: 4}
  - {at: 17.832014s, client: 1, do: txn, key: k1, number: 103}
  - {at: 17.977057s, client: 1, do: get, key: k1, number: 242}
  - {at: 18.077932s, client: 2, do: txn, key: k1, number: 36}
  - {at: 18.123313s, client: 3, do: txn, key: k1, number: 259}
  - {at: 18.212704s, client: 4, do: delete-swap, key: k1, number: 266}
  - {at: 18.338211s, client: 3, do: get, key: k1, number: 381}
  - {at: 19.188808s, client: 4, do: get, key: k1, number: 61}
  - {at: 19.346838s, client: 4, do: put-if-absent, key: k1, number: 202}
  - {at: 19.475834s, client: 5, do: txn, key: k1, number: 28}
  - {at: 19.571373s, client: 1, do: delete-swap, key: k1, number: 183}
  - {at: 19.656839s, client: 5, do: delete-swap, key: k1, number: 16}
  - {at: 19.842745s, client: 4, do: list, key: k1, number: 201}
  - {at: 19.9357s, client: 2, do: delete-swap, key: k1, number: 274}
  - {at: 24.183112s, client: 3, do: put-if-absent, key: k1, number: 77}
  - {at: 24.246602s, client: 1, do: delete-swap, key: k1, number: 365}
  - {at: 24.681879s, client: 5, do: txn, key: k1, number: 225}
  - {at: 24.904506s, client: 3, do: get, key: k1, number: 360}
  - {at: 25.206044s, client: 1, do: get, key: k1, number: 369}
  - {at: 25.217788s, client: 1, do: put-if-absent, key: k1, number: 383}
  - {at: 25.394788s, client: 3, do: delete-swap, key: k1, number: 281}
  - {at: 25.420788s, client: 5, do: list, key: k1, number: 65}
  - {at: 25.711856s, client: 4, do: delete-swap, key: k1, number: 262}
  - {at: 25.761257s, client: 5, do: list, key: k1, number: 347}
  - {at: 25.7681s, client: 1, do: get, key: k1, number: 231}
  - {at: 25.806701s, client: 1, do: delete-swap, key: k1, number: 159}
  - {at: 26.07858s, client: 5, do: txn, key: k1, number: 197}
  - {at: 26.425587s, client: 5, do: delete-swap, key: k1, number: 379}
  - {at: 26.482723s, client: 1, do: txn, key: k1, number: 335}
  - {at: 26.602354s, client: 5, do: put-if-absent, key: k1, number: 308}
  - {at: 26.82582s, client: 5, do: get-stale, key: k1, node: 6, number: 73}
  - {at: 26.890743s, client: 4, do: get, key: k1, number: 359}
  - {at: 27.406364s, client: 4, do: txn, key: k1, number: 346}
  - {at: 27.494864s, client: 4, do: delete-swap, key: k1, number: 361}
  - {at: 27.976535s, client: 1, do: get-stale, key: k1, node: 2, number: 88}
  - {at: 28.321964s, client: 5, do: txn, key: k1, number: 171}
  - {at: 28.39016s, client: 1, do: get-stale, key: k1, node: 6, number: 25}
  - {at: 28.499542s, client: 1, do: put, key: k1, number: 161}
  - {at: 28.851802s, client: 2, do: txn, key: k1, number: 304}
  - {at: 29.017483s, client: 4, do: put-if-absent, key: k1, number: 60}
  - {at: 29.060281s, client: 3, do: get, key: k1, number: 30}
  - {at: 29.128747s, client: 1, do: delete, key: k1, number: 128}
  - {at: 29.158753s, client: 2, do: txn, key: k1, number: 69}
  - {at: 29.165928s, client: 4, do: put-if-absent, key: k1, number: 303}
  - {at: 29.312217s, client: 5, do: list, key: k1, number: 370}
  - {at: 29.369079s, client: 2, do: delete-swap, key: k1, number: 378}
  - {at: 29.39208s, client: 1, do: list, key: k1, number: 300}
  - {at: 29.41701s, client: 4, do: delete-swap, key: k1, number: 258}
  - {at: 29.903954s, client: 4, do: delete-swap, key: k1, number: 240}
  - {at: 30.172699s, client: 1, do: txn, key: k1, number: 20}
  - {at: 30.197213s, client: 2, do: get, key: k1, number: 292}
  - {at: 30.412083s, client: 2, do: remove, node: 2, number: 401}
  - {at: 30.56338s, client: 5, do: txn, key: k1, number: 195}
  - {at: 32.83827s, client: 3, do: put-if-absent, key: k1, number: 71}
  - {at: 32.844894s, client: 4, do: get, key: k1, number: 80}
  - {at: 32.954281s, client: 4, do: txn, key: k1, number: 218}
  - {at: 33.076441s, client: 3, do: txn, key: k1, number: 389}
  - {at: 33.382604s, client: 4, do: put-if-absent, key: k1, number: 310}
  - {at: 33.547044s, client: 3, do: txn, key: k1, number: 248}
  - {at: 33.565833s, client: 5, do: delete, key: k1, number: 45}
  - {at: 33.611108s, client: 3, do: delete-swap, key: k1, number: 114}
  - {at: 34.018906s, client: 3, do: list, key: k1, number: 382}
