# A false alarm: a keep-alive was sent while its node was frozen, and the check measured its wait
# from a reading of the clock that the end of the freeze took back.
version: 1
seed: 205053545
profile: standard
nodes: 3
safety: 32.371s
liveness: 52.7014s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 2
  request_ticks: 50
  entry_commands: 3
  message_bytes: 1
  inflight: 8
  pending: 2
  read_retry_ticks: 2
  maintain_steps: 1
  snapshot_entries: 5
  tail_entries: 10
  segment_bytes: 1024
  sessions_max: 8
  lease_reads: true
  rebuild_deletes: 4
  knobs:
    request_keys_expired: 2
    snapshot_chunk_bytes: 282
    txn_compare_keys: 7
    txn_read_bytes: 802
    leaf_keys: 3
    branch_children: 8
    free_block_cells: 1
    shared_bytes: 8
    commit_trim_writes: 1
    catch_up_keys: 2
    floor_bytes: 411
    key_versions: 2
    defrag_gain_bytes: 1
    defrag_stable_calls: 1
    lease_part_keys: 2
    lease_page_keys: 2
    preview_leases: 1
    delete_batch_keys: 1
    entry_work: 1464
    entry_ranges: 1
    disk_low_history_bytes: 119
    ready_lag_entries: 4
    encode_buffer_bytes: 94
    snapshot_entries: 16
    snapshot_bytes: 4096
    tail_entries: 9
    step_events: 2
    turn_work: 2
    probe_bytes: 963
    heavy_load_writes: 2
    accepted_calls: 6
    hub_step_changes: 1
    hub_step_watchers: 2
    hub_retain_watchers: 1
    etcd_stream_keys: 2
    etcd_stream_bytes: 15
    etcd_unreserved_keys: 2
    etcd_txn_keys: 10
    etcd_compared_keys: 12
    etcd_renewals: 2
    etcd_fragment_bytes: 1
    frame_bytes: 27
    log_write_bytes: 19
    log_read_bytes: 25
    log_span_bytes: 479
    snapshot_sync_bytes: 1467
network:
  latency_min: 50us
  latency_max: 20ms
  loss_ppm: 20000
  duplicate_ppm: 20000
  ordered: true
disk:
  sync_min: 100us
  sync_max: 10ms
cost:
  key: 200us
  event: 20us
  kib: 1us
clients:
  count: 3
  pipeline: 1
  sessions: false
  attempt: 2s
  deadline: 3s
  padding_every: 3
  forward: true
  doubling: true
  holders: 5
  holder_failures: true
  controllers: 2
  etcd_watchers: 1
  etcd_sessions: 3
etcd:
  writes: true
  pause: 1s
faults:
  - {at: 0s, for: 60s, do: late, ppm: 250000, latency: 30ms}
  - {at: 0s, for: 60s, do: cancel, ppm: 125000}
  - {at: 0s, for: 60s, do: break-forward, ppm: 62500}
  - {at: 1.368791s, for: 369.275ms, do: freeze, node: leader}
  - {at: 1.368791s, for: 723.016ms, do: deaf, node: leader}
  - {at: 4.216368s, for: 412.015ms, do: pause, node: leader}
  - {at: 4.216368s, for: 502.069ms, do: isolate, node: leader}
  - {at: 6.98325s, when: stands, for: 1.20039s, do: pause, node: itself}
  - {at: 6.98325s, when: votes, for: 818.95ms, do: busy, node: follower}
  - {at: 9.035143s, for: 1.5s, do: drift, node: "1", ppm: 60000}
  - {at: 9.035143s, for: 1.5s, do: drift, node: "3", ppm: 60000}
  - {at: 9.035143s, for: 1.5s, do: drift, node: leader, ppm: -120000}
  - {at: 9.535143s, for: 1s, do: isolate, node: leader}
  - {at: 11.864053s, when: stands, after: 2.364ms, for: 620.166ms, do: crash, node: itself}
  - {at: 13.839505s, for: 1.5s, do: drift, node: "1", ppm: 60000}
  - {at: 13.839505s, for: 1.5s, do: drift, node: "2", ppm: 60000}
  - {at: 13.839505s, for: 1.5s, do: drift, node: leader, ppm: -120000}
  - {at: 14.339505s, for: 1s, do: deaf, node: leader}
  - {at: 15.860627s, for: 1.5s, do: drift, node: "1", ppm: 60000}
  - {at: 15.860627s, for: 1.5s, do: drift, node: "3", ppm: 60000}
  - {at: 15.860627s, for: 1.5s, do: drift, node: leader, ppm: -120000}
  - {at: 16.360627s, for: 1s, do: isolate, node: leader}
  - {at: 18.468989s, when: votes, for: 1.036498s, do: deaf, node: other}
  - {at: 20.292413s, for: 1.5s, do: drift, node: "2", ppm: 60000}
  - {at: 20.292413s, for: 1.5s, do: drift, node: "3", ppm: 60000}
  - {at: 20.292413s, for: 1.5s, do: drift, node: leader, ppm: -120000}
  - {at: 20.792413s, for: 1s, do: isolate, node: leader}
  - {at: 23.431671s, for: 1.267838s, do: freeze, node: leader}
  - {at: 23.431671s, for: 1.591655s, do: deaf, node: leader}
  - {at: 26.107647s, when: votes, after: 10.182ms, for: 1.073392s, do: deaf, node: other}
  - {at: 26.107647s, when: votes, for: 853.177ms, do: pause, node: itself}
  - {at: 28.888315s, for: 852.835ms, do: suspend, node: leader}
  - {at: 28.888315s, for: 1.121832s, do: isolate, node: leader}
  - {at: 31.331039s, for: 871.984ms, do: freeze, node: leader}
operations:
  - {at: 1.12799s, client: 3, do: get-stale, key: k1, node: 3, number: 172}
  - {at: 1.136717s, client: 3, do: txn, key: k1, number: 485}
  - {at: 1.137557s, client: 3, do: swap, key: k1, target: leader, number: 532}
  - {at: 1.233899s, client: 3, do: get-at, key: k1, target: leader, number: 301}
  - {at: 1.308216s, client: 1, do: swap, key: k1, number: 3}
  - {at: 1.375607s, client: 2, do: put, key: k1, number: 407}
  - {at: 1.41122s, client: 1, do: swap, key: k1, number: 240}
  - {at: 1.471175s, client: 2, do: txn, key: k1, target: leader, number: 525}
  - {at: 1.568858s, client: 1, do: get-at, key: k1, target: deposed, number: 372}
  - {at: 1.593319s, client: 2, do: get-at, key: k1, target: leader, number: 176}
  - {at: 1.609916s, client: 2, do: put, key: k1, number: 344}
  - {at: 1.710611s, client: 3, do: swap, key: k1, target: leader, number: 280}
  - {at: 1.733265s, client: 3, do: swap, key: k1, target: leader, number: 337}
  - {at: 1.735062s, client: 3, do: clear, key: k1, target: leader, number: 365}
  - {at: 1.78454s, client: 1, do: put, key: k1, number: 404}
  - {at: 1.816794s, client: 2, do: put, key: k1, number: 1}
  - {at: 1.863271s, client: 2, do: swap, key: k1, number: 193}
  - {at: 1.908553s, client: 3, do: put, key: k1, number: 539}
  - {at: 1.942221s, client: 3, do: txn, key: k1, target: leader, number: 425}
  - {at: 1.950987s, client: 2, do: put, key: k1, number: 151}
  - {at: 1.965679s, client: 2, do: put, key: k1, target: leader, number: 57}
  - {at: 3.989465s, client: 1, do: txn, key: k1, number: 437}
  - {at: 4.015021s, client: 3, do: put, key: k1, number: 479}
  - {at: 4.081934s, client: 1, do: txn, key: k1, number: 329}
  - {at: 4.108427s, client: 1, do: clear, key: k1, number: 254}
  - {at: 4.141464s, client: 2, do: delete-swap, key: k1, number: 255}
  - {at: 4.203477s, client: 3, do: put, key: k1, number: 236}
  - {at: 4.221602s, client: 2, do: get-stale, key: k1, node: 3, number: 201}
  - {at: 4.279051s, client: 2, do: clear, key: k1, number: 481}
  - {at: 4.308901s, client: 3, do: get, key: k1, number: 382}
  - {at: 4.310734s, client: 3, do: put, key: k1, target: leader, number: 32}
  - {at: 4.314407s, client: 1, do: swap, key: k1, number: 369}
  - {at: 4.317154s, client: 1, do: swap, key: k1, target: leader, number: 173}
  - {at: 4.362873s, client: 2, do: put, key: k1, target: deposed, number: 541}
  - {at: 4.401367s, client: 2, do: get-at, key: k1, target: leader, number: 420}
  - {at: 4.411619s, client: 3, do: swap, key: k1, number: 209}
  - {at: 4.462083s, client: 2, do: put, key: k1, number: 306}
  - {at: 4.537622s, client: 3, do: get-at, key: k1, target: leader, number: 391}
  - {at: 4.559998s, client: 2, do: put, key: k1, number: 327}
  - {at: 4.594601s, client: 2, do: get, key: k1, number: 196}
  - {at: 4.59834s, client: 1, do: txn, key: k1, target: leader, number: 356}
  - {at: 4.671708s, client: 2, do: txn, key: k1, target: leader, number: 33}
  - {at: 4.697081s, client: 3, do: get-at, key: k1, target: deposed, number: 170}
  - {at: 4.727889s, client: 2, do: put, key: k1, target: leader, number: 256}
  - {at: 6.774424s, client: 2, do: get-at, key: k1, target: deposed, number: 60}
  - {at: 6.884514s, client: 1, do: clear, key: k1, number: 148}
  - {at: 6.907501s, client: 2, do: put, key: k1, target: leader, number: 66}
  - {at: 6.917444s, client: 2, do: put, key: k1, number: 317}
  - {at: 6.918826s, client: 3, do: txn, key: k1, number: 88}
  - {at: 6.969376s, client: 1, do: delete-swap, key: k1, number: 244}
  - {at: 6.969996s, client: 2, do: put, key: k1, target: leader, number: 351}
  - {at: 6.98325s, client: 3, do: transfer, target: leader, number: 555}
  - {at: 7.036201s, client: 1, do: txn, key: k1, number: 169}
  - {at: 7.046392s, client: 2, do: clear, key: k1, number: 462}
  - {at: 7.091674s, client: 1, do: get-at, key: k1, target: leader, number: 330}
  - {at: 7.139391s, client: 2, do: put, key: k1, target: leader, number: 48}
  - {at: 7.151862s, client: 1, do: get-at, key: k1, target: deposed, number: 305}
  - {at: 7.212307s, client: 3, do: get-stale, key: k1, node: 3, number: 287}
  - {at: 7.316947s, client: 1, do: put, key: k1, number: 511}
  - {at: 7.34261s, client: 3, do: put, key: k1, number: 6}
  - {at: 7.371217s, client: 1, do: clear, key: k1, number: 414}
  - {at: 7.37934s, client: 2, do: swap, key: k1, number: 70}
  - {at: 7.42859s, client: 1, do: put, key: k1, number: 81}
  - {at: 7.568208s, client: 2, do: swap, key: k1, target: leader, number: 149}
  - {at: 7.724059s, client: 3, do: put, key: k1, target: leader, number: 400}
  - {at: 9.502029s, client: 1, do: get-at, key: k1, target: deposed, number: 439}
  - {at: 9.502848s, client: 3, do: get-at, key: k1, target: deposed, number: 5}
  - {at: 9.503347s, client: 1, do: get-at, key: k1, target: deposed, number: 282}
  - {at: 9.513839s, client: 1, do: txn, key: k1, number: 22}
  - {at: 9.528273s, client: 3, do: get-at, key: k1, target: deposed, number: 456}
  - {at: 9.571958s, client: 3, do: get-at, key: k1, target: deposed, number: 307}
  - {at: 9.61299s, client: 3, do: get-at, key: k1, target: deposed, number: 257}
  - {at: 9.619995s, client: 1, do: get-at, key: k1, target: deposed, number: 381}
  - {at: 9.65042s, client: 2, do: get-at, key: k1, target: leader, number: 417}
  - {at: 9.717899s, client: 1, do: put, key: k1, target: deposed, number: 543}
  - {at: 9.73581s, client: 1, do: put, key: k1, target: deposed, number: 542}
  - {at: 9.752413s, client: 1, do: get-at, key: k1, target: deposed, number: 129}
  - {at: 9.757164s, client: 1, do: get-at, key: k1, target: deposed, number: 516}
  - {at: 9.798733s, client: 2, do: get-at, key: k1, target: deposed, number: 378}
  - {at: 9.810708s, client: 3, do: get-at, key: k1, target: deposed, number: 503}
  - {at: 9.844813s, client: 1, do: put, key: k1, number: 215}
  - {at: 9.894043s, client: 1, do: get-at, key: k1, target: deposed, number: 281}
  - {at: 9.895274s, client: 1, do: get-at, key: k1, target: deposed, number: 192}
  - {at: 9.903091s, client: 2, do: get-at, key: k1, target: deposed, number: 460}
  - {at: 9.947695s, client: 3, do: get-at, key: k1, target: deposed, number: 336}
  - {at: 9.950212s, client: 3, do: put, key: k1, target: leader, number: 509}
  - {at: 9.966065s, client: 2, do: get-at, key: k1, target: deposed, number: 21}
  - {at: 10.005851s, client: 1, do: get-at, key: k1, target: deposed, number: 325}
  - {at: 10.033241s, client: 3, do: get-at, key: k1, target: deposed, number: 489}
  - {at: 10.045719s, client: 2, do: get-at, key: k1, target: deposed, number: 67}
  - {at: 10.049816s, client: 3, do: get-at, key: k1, target: deposed, number: 314}
  - {at: 10.057014s, client: 3, do: get-at, key: k1, target: deposed, number: 214}
  - {at: 11.617735s, client: 2, do: get-at, key: k1, target: deposed, number: 285}
  - {at: 11.640251s, client: 1, do: clear, key: k1, target: leader, number: 373}
  - {at: 11.678126s, client: 1, do: put, key: k1, number: 153}
  - {at: 11.691663s, client: 3, do: get-stale, key: k1, node: 1, number: 467}
  - {at: 11.722015s, client: 1, do: put, key: k1, number: 398}
  - {at: 11.852588s, client: 3, do: txn, key: k1, number: 152}
  - {at: 11.864053s, client: 2, do: transfer, target: leader, number: 556}
  - {at: 11.894238s, client: 1, do: get, key: k1, number: 189}
  - {at: 11.991829s, client: 3, do: get-at, key: k1, target: deposed, number: 7}
  - {at: 12.073269s, client: 1, do: txn, key: k1, number: 538}
  - {at: 12.098257s, client: 2, do: txn, key: k1, target: leader, number: 95}
  - {at: 12.131277s, client: 1, do: swap, key: k1, number: 519}
  - {at: 12.148611s, client: 1, do: txn, key: k1, target: leader, number: 34}
  - {at: 12.15863s, client: 1, do: put, key: k1, target: leader, number: 448}
  - {at: 12.205558s, client: 1, do: put, key: k1, target: leader, number: 334}
  - {at: 12.217927s, client: 3, do: txn, key: k1, number: 237}
  - {at: 12.286987s, client: 1, do: clear, key: k1, number: 452}
  - {at: 12.324782s, client: 3, do: get, key: k1, number: 309}
  - {at: 12.391361s, client: 1, do: clear, key: k1, target: leader, number: 231}
  - {at: 12.549199s, client: 2, do: get-stale, key: k1, node: 1, number: 268}
  - {at: 12.587805s, client: 1, do: clear, key: k1, number: 112}
  - {at: 14.353878s, client: 1, do: put, key: k1, target: leader, number: 446}
  - {at: 14.391476s, client: 1, do: get-at, key: k1, target: deposed, number: 208}
  - {at: 14.406631s, client: 3, do: get-at, key: k1, target: deposed, number: 241}
  - {at: 14.436381s, client: 3, do: get-at, key: k1, target: deposed, number: 2}
  - {at: 14.459696s, client: 2, do: get-at, key: k1, target: deposed, number: 82}
  - {at: 14.482548s, client: 3, do: get-at, key: k1, target: deposed, number: 480}
  - {at: 14.504572s, client: 1, do: get-at, key: k1, target: deposed, number: 249}
  - {at: 14.539826s, client: 2, do: get-at, key: k1, target: deposed, number: 527}
  - {at: 14.578652s, client: 3, do: get-at, key: k1, target: deposed, number: 495}
  - {at: 14.592092s, client: 2, do: get-at, key: k1, target: deposed, number: 54}
  - {at: 14.619189s, client: 2, do: get-at, key: k1, target: deposed, number: 283}
  - {at: 14.619293s, client: 2, do: get-stale, key: k1, node: 2, number: 513}
  - {at: 14.628216s, client: 1, do: get-at, key: k1, target: deposed, number: 181}
  - {at: 14.679118s, client: 3, do: get-at, key: k1, target: deposed, number: 303}
  - {at: 14.735828s, client: 2, do: get-at, key: k1, target: deposed, number: 4}
  - {at: 14.769408s, client: 3, do: get-at, key: k1, target: deposed, number: 90}
  - {at: 14.796972s, client: 3, do: get-at, key: k1, target: deposed, number: 379}
  - {at: 14.84073s, client: 2, do: get-at, key: k1, target: deposed, number: 15}
  - {at: 14.879882s, client: 3, do: get-at, key: k1, target: deposed, number: 498}
  - {at: 14.891098s, client: 3, do: get-at, key: k1, target: deposed, number: 110}
  - {at: 14.922989s, client: 2, do: get-at, key: k1, target: deposed, number: 385}
  - {at: 14.931179s, client: 3, do: txn, key: k1, number: 367}
  - {at: 14.953537s, client: 1, do: get-at, key: k1, target: deposed, number: 453}
  - {at: 16.32575s, client: 1, do: put, key: k1, number: 130}
  - {at: 16.338673s, client: 3, do: get-at, key: k1, target: deposed, number: 177}
  - {at: 16.356275s, client: 2, do: get-at, key: k1, target: deposed, number: 227}
  - {at: 16.368057s, client: 3, do: put, key: k1, target: deposed, number: 547}
  - {at: 16.389307s, client: 3, do: put, key: k1, target: deposed, number: 544}
  - {at: 16.41855s, client: 3, do: get, key: k1, number: 79}
  - {at: 16.480513s, client: 1, do: get-at, key: k1, target: deposed, number: 431}
  - {at: 16.495168s, client: 1, do: get-at, key: k1, target: deposed, number: 146}
  - {at: 16.506469s, client: 1, do: get-at, key: k1, target: deposed, number: 24}
  - {at: 16.540389s, client: 1, do: put, key: k1, target: deposed, number: 546}
  - {at: 16.577324s, client: 3, do: put, key: k1, target: deposed, number: 545}
  - {at: 16.614026s, client: 2, do: txn, key: k1, number: 105}
  - {at: 16.616848s, client: 2, do: get-at, key: k1, target: deposed, number: 210}
  - {at: 16.65038s, client: 2, do: get-at, key: k1, target: deposed, number: 377}
  - {at: 16.673224s, client: 1, do: get-at, key: k1, target: deposed, number: 450}
  - {at: 16.683005s, client: 3, do: get-at, key: k1, target: deposed, number: 413}
  - {at: 16.743553s, client: 2, do: get-at, key: k1, target: deposed, number: 368}
  - {at: 16.80062s, client: 3, do: get-at, key: k1, target: deposed, number: 190}
  - {at: 16.804477s, client: 2, do: get-at, key: k1, target: deposed, number: 225}
  - {at: 16.859793s, client: 3, do: get-at, key: k1, target: deposed, number: 343}
  - {at: 16.934731s, client: 3, do: get-at, key: k1, target: deposed, number: 444}
  - {at: 18.257771s, client: 3, do: txn, key: k1, number: 528}
  - {at: 18.347218s, client: 1, do: txn, key: k1, number: 472}
  - {at: 18.354123s, client: 1, do: put, key: k1, target: leader, number: 324}
  - {at: 18.365917s, client: 2, do: get, key: k1, number: 221}
  - {at: 18.38447s, client: 2, do: txn, key: k1, number: 141}
  - {at: 18.43209s, client: 2, do: get, key: k1, number: 512}
  - {at: 18.447692s, client: 2, do: swap, key: k1, number: 10}
  - {at: 18.456779s, client: 2, do: swap, key: k1, number: 274}
  - {at: 18.461339s, client: 1, do: swap, key: k1, number: 401}
  - {at: 18.468989s, client: 2, do: transfer, target: leader, number: 557}
  - {at: 18.469214s, client: 2, do: clear, key: k1, target: leader, number: 312}
  - {at: 18.490925s, client: 2, do: swap, key: k1, number: 145}
  - {at: 18.56831s, client: 3, do: put, key: k1, number: 223}
  - {at: 18.770255s, client: 1, do: swap, key: k1, target: leader, number: 56}
  - {at: 18.821875s, client: 2, do: put, key: k1, number: 270}
  - {at: 18.86133s, client: 1, do: get-at, key: k1, target: deposed, number: 50}
  - {at: 18.908848s, client: 1, do: get-at, key: k1, target: deposed, number: 353}
  - {at: 18.918053s, client: 1, do: put, key: k1, target: leader, number: 269}
  - {at: 18.958545s, client: 1, do: txn, key: k1, number: 540}
  - {at: 18.961792s, client: 1, do: put, key: k1, target: leader, number: 183}
  - {at: 18.990337s, client: 3, do: txn, key: k1, number: 142}
  - {at: 19.133875s, client: 1, do: put, key: k1, number: 150}
  - {at: 20.799913s, client: 3, do: get-at, key: k1, target: deposed, number: 505}
  - {at: 20.849651s, client: 3, do: get-at, key: k1, target: deposed, number: 143}
  - {at: 20.867767s, client: 2, do: get-at, key: k1, target: deposed, number: 68}
  - {at: 20.893004s, client: 3, do: get-at, key: k1, target: deposed, number: 115}
  - {at: 20.915314s, client: 2, do: put, key: k1, target: deposed, number: 548}
  - {at: 20.949186s, client: 2, do: get-at, key: k1, target: deposed, number: 65}
  - {at: 21.012795s, client: 2, do: get-at, key: k1, target: deposed, number: 133}
  - {at: 21.055854s, client: 2, do: get-at, key: k1, target: deposed, number: 284}
  - {at: 21.211001s, client: 1, do: get-at, key: k1, target: deposed, number: 445}
  - {at: 21.212351s, client: 3, do: get-at, key: k1, target: deposed, number: 361}
  - {at: 21.258105s, client: 3, do: clear, key: k1, number: 61}
  - {at: 21.293236s, client: 1, do: get-at, key: k1, target: deposed, number: 286}
  - {at: 21.316066s, client: 2, do: get-at, key: k1, target: deposed, number: 461}
  - {at: 21.36217s, client: 2, do: get-at, key: k1, target: deposed, number: 131}
  - {at: 21.391864s, client: 1, do: get-at, key: k1, target: deposed, number: 520}
  - {at: 23.191255s, client: 1, do: get-at, key: k1, target: leader, number: 97}
  - {at: 23.213405s, client: 3, do: put, key: k1, target: leader, number: 432}
  - {at: 23.264122s, client: 2, do: txn, key: k1, number: 62}
  - {at: 23.302424s, client: 1, do: put, key: k1, number: 264}
  - {at: 23.302644s, client: 2, do: put, key: k1, number: 342}
  - {at: 23.31469s, client: 2, do: get, key: k1, number: 468}
  - {at: 23.336567s, client: 2, do: txn, key: k1, number: 396}
  - {at: 23.426865s, client: 3, do: txn, key: k1, number: 41}
  - {at: 23.432023s, client: 2, do: swap, key: k1, number: 111}
  - {at: 23.584394s, client: 1, do: put, key: k1, number: 451}
  - {at: 23.612745s, client: 2, do: put, key: k1, target: leader, number: 117}
  - {at: 23.709597s, client: 2, do: txn, key: k1, target: leader, number: 490}
  - {at: 23.721356s, client: 1, do: put, key: k1, target: leader, number: 239}
  - {at: 23.764415s, client: 1, do: clear, key: k1, number: 73}
  - {at: 23.923743s, client: 1, do: put, key: k1, target: leader, number: 422}
  - {at: 24.20834s, client: 3, do: put, key: k1, target: leader, number: 113}
  - {at: 24.225607s, client: 1, do: txn, key: k1, number: 107}
  - {at: 24.231472s, client: 2, do: put, key: k1, target: leader, number: 28}
  - {at: 24.391481s, client: 1, do: get-at, key: k1, target: leader, number: 308}
  - {at: 24.691029s, client: 2, do: swap, key: k1, number: 155}
  - {at: 24.809309s, client: 3, do: delete-swap, key: k1, number: 165}
  - {at: 24.847381s, client: 3, do: get-at, key: k1, target: leader, number: 47}
  - {at: 24.900883s, client: 1, do: put, key: k1, number: 388}
  - {at: 25.884247s, client: 2, do: swap, key: k1, number: 277}
  - {at: 25.930831s, client: 3, do: put, key: k1, number: 206}
  - {at: 26.094945s, client: 2, do: get, key: k1, number: 167}
  - {at: 26.103758s, client: 2, do: clear, key: k1, target: leader, number: 465}
  - {at: 26.103893s, client: 1, do: put, key: k1, target: leader, number: 514}
  - {at: 26.107647s, client: 3, do: transfer, target: leader, number: 558}
  - {at: 26.170255s, client: 2, do: get-at, key: k1, target: deposed, number: 333}
  - {at: 26.185143s, client: 2, do: swap, key: k1, number: 218}
  - {at: 26.198429s, client: 3, do: put, key: k1, target: leader, number: 166}
  - {at: 26.287145s, client: 1, do: get-at, key: k1, target: leader, number: 507}
  - {at: 26.328719s, client: 3, do: put, key: k1, target: leader, number: 212}
  - {at: 26.391702s, client: 1, do: put, key: k1, number: 403}
  - {at: 26.425194s, client: 1, do: put, key: k1, number: 228}
  - {at: 26.453225s, client: 1, do: clear, key: k1, target: leader, number: 104}
  - {at: 26.482606s, client: 3, do: put, key: k1, target: leader, number: 272}
  - {at: 26.496794s, client: 1, do: get-at, key: k1, target: deposed, number: 174}
  - {at: 26.505161s, client: 2, do: put, key: k1, target: leader, number: 127}
  - {at: 26.548438s, client: 3, do: put, key: k1, target: leader, number: 137}
  - {at: 26.574062s, client: 1, do: txn, key: k1, target: leader, number: 424}
  - {at: 26.657805s, client: 2, do: get, key: k1, number: 211}
  - {at: 26.662422s, client: 1, do: put, key: k1, target: leader, number: 42}
  - {at: 28.678255s, client: 2, do: get-at, key: k1, target: deposed, number: 114}
  - {at: 28.687367s, client: 1, do: get-at, key: k1, target: deposed, number: 76}
  - {at: 28.770523s, client: 3, do: get-at, key: k1, target: deposed, number: 135}
  - {at: 28.857185s, client: 2, do: get-at, key: k1, target: leader, number: 349}
  - {at: 28.863763s, client: 1, do: get-at, key: k1, target: deposed, number: 122}
  - {at: 28.884344s, client: 2, do: get-at, key: k1, target: deposed, number: 250}
  - {at: 28.912987s, client: 3, do: put, key: k1, target: deposed, number: 551}
  - {at: 28.942184s, client: 2, do: txn, key: k1, number: 78}
  - {at: 28.963619s, client: 3, do: get-at, key: k1, target: deposed, number: 89}
  - {at: 28.967507s, client: 2, do: get-at, key: k1, target: deposed, number: 497}
  - {at: 29.070333s, client: 1, do: put, key: k1, target: deposed, number: 549}
  - {at: 29.075288s, client: 3, do: get-at, key: k1, target: deposed, number: 232}
  - {at: 29.092996s, client: 3, do: put, key: k1, target: deposed, number: 550}
  - {at: 29.148715s, client: 3, do: get-at, key: k1, target: deposed, number: 188}
  - {at: 29.198171s, client: 3, do: get-at, key: k1, target: deposed, number: 20}
  - {at: 29.206503s, client: 3, do: txn, key: k1, target: leader, number: 72}
  - {at: 29.213011s, client: 2, do: get-at, key: k1, target: deposed, number: 482}
  - {at: 29.310642s, client: 2, do: get-at, key: k1, target: deposed, number: 29}
  - {at: 29.409237s, client: 2, do: get-at, key: k1, target: deposed, number: 207}
  - {at: 29.421154s, client: 3, do: get-at, key: k1, target: deposed, number: 457}
  - {at: 29.491458s, client: 3, do: get-at, key: k1, target: deposed, number: 376}
  - {at: 29.503513s, client: 1, do: get-at, key: k1, target: deposed, number: 441}
  - {at: 29.633863s, client: 2, do: get-at, key: k1, target: deposed, number: 26}
  - {at: 29.669629s, client: 2, do: get-at, key: k1, target: deposed, number: 156}
  - {at: 29.745007s, client: 2, do: get-at, key: k1, target: deposed, number: 533}
  - {at: 29.792703s, client: 2, do: get-at, key: k1, target: deposed, number: 370}
  - {at: 29.817895s, client: 3, do: get-at, key: k1, target: deposed, number: 428}
  - {at: 29.827027s, client: 2, do: put, key: k1, number: 318}
  - {at: 29.867282s, client: 2, do: get-at, key: k1, target: deposed, number: 536}
  - {at: 29.902067s, client: 1, do: get-at, key: k1, target: deposed, number: 92}
  - {at: 29.926668s, client: 2, do: get-at, key: k1, target: deposed, number: 238}
  - {at: 29.979421s, client: 1, do: get-at, key: k1, target: deposed, number: 124}
  - {at: 31.086946s, client: 3, do: get-at, key: k1, target: deposed, number: 366}
  - {at: 31.108878s, client: 2, do: get-at, key: k1, target: deposed, number: 40}
  - {at: 31.12389s, client: 1, do: get-at, key: k1, target: deposed, number: 319}
  - {at: 31.196595s, client: 1, do: get-at, key: k1, target: deposed, number: 58}
  - {at: 31.197884s, client: 3, do: get-at, key: k1, target: deposed, number: 328}
  - {at: 31.2226s, client: 3, do: get-at, key: k1, target: deposed, number: 310}
  - {at: 31.249011s, client: 1, do: get-at, key: k1, target: deposed, number: 271}
  - {at: 31.254516s, client: 3, do: get-at, key: k1, target: deposed, number: 387}
  - {at: 31.392712s, client: 3, do: get-at, key: k1, target: deposed, number: 384}
  - {at: 31.397035s, client: 3, do: get-at, key: k1, target: deposed, number: 96}
  - {at: 31.446823s, client: 1, do: get-at, key: k1, target: deposed, number: 435}
  - {at: 31.525923s, client: 2, do: get-at, key: k1, target: deposed, number: 320}
  - {at: 31.581944s, client: 1, do: get-at, key: k1, target: deposed, number: 492}
  - {at: 31.613777s, client: 2, do: get-at, key: k1, target: deposed, number: 23}
  - {at: 31.649177s, client: 1, do: get-at, key: k1, target: deposed, number: 45}
  - {at: 31.672192s, client: 1, do: get-at, key: k1, target: deposed, number: 357}
  - {at: 31.704559s, client: 1, do: txn, key: k1, number: 46}
  - {at: 31.707266s, client: 3, do: get-at, key: k1, target: deposed, number: 393}
  - {at: 31.730196s, client: 1, do: get-at, key: k1, target: deposed, number: 234}
  - {at: 31.787151s, client: 1, do: clear, key: k1, number: 203}
  - {at: 31.873944s, client: 1, do: get-at, key: k1, target: deposed, number: 418}
  - {at: 31.886622s, client: 2, do: get-at, key: k1, target: deposed, number: 430}
  - {at: 31.963671s, client: 2, do: get-at, key: k1, target: deposed, number: 99}
  - {at: 31.993943s, client: 3, do: get-at, key: k1, target: deposed, number: 120}
  - {at: 32.088005s, client: 2, do: get-at, key: k1, target: deposed, number: 140}
  - {at: 32.089571s, client: 2, do: get-at, key: k1, target: deposed, number: 267}
  - {at: 32.271449s, client: 3, do: get-at, key: k1, target: deposed, number: 362}
  - {at: 32.32046s, client: 2, do: get-at, key: k1, target: deposed, number: 53}
