# A false alarm: three of four voters split their votes ten times in a row, by chance.
version: 1
seed: 107008241
profile: etcd
nodes: 4
spares: 1
safety: 11s
liveness: 196.5395s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 20
  message_bytes: 1
  inflight: 1
  apply_bytes: 262144
  appends_inflight: 1
  maintain_steps: 1
  snapshot_entries: 1000
  snapshot_bytes: 500
  tail_entries: 10
  segment_bytes: 16384
  sessions_max: 8
  history_bytes: 131072
  request_keys: 3
  watch_batch_bytes: 1
  watch_retained_bytes: 1
  knobs:
    lease_end_keys: 1
    request_keys_expired: 1
    history_segments: 2
    snapshot_chunk_bytes: 1086
    leaf_keys: 3
    branch_children: 7
    free_block_cells: 6
    shared_bytes: 4
    commit_trim_writes: 1
    floor_bytes: 4
    defrag_stable_calls: 1
    preview_leases: 1
    disk_low_history_bytes: 43
    heavy_load_writes: 2
    forward_calls: 2
    forward_bytes: 304
    accepted_calls: 4
    forward_packet_bytes: 131
    etcd_stream_keys: 2
    etcd_unreserved_keys: 2
    etcd_txn_keys: 10
    etcd_compared_keys: 8
    etcd_fragment_bytes: 2
    frame_bytes: 1
    log_write_bytes: 504
    log_read_bytes: 16
    log_span_bytes: 8
    snapshot_sync_bytes: 1024
network:
  latency_min: 500us
  latency_max: 20ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 40ms
cost:
  memory_bytes: 2097152
clients:
  count: 5
  pipeline: 2
  sessions: false
  attempt: 500ms
  deadline: 2s
  padding: 1000
  padding_every: 50
  empty: 89
  controllers: 4
  etcd_sessions: 2
  commands:
    keys: 8
    operations: 16
    value_bytes: 100
    ranges: true
    range_options: true
    past: true
    nesting: true
    previous: true
    keep: true
    private_leases: true
    bulk_keys: true
watches:
  slow_ppm: 300000
  break_ppm: 25000
bulk:
  keys: 12
  value_bytes: 8192
  rounds: 2
etcd:
  reads: true
  slow_reads: true
  admin: true
  pause: 4s
  stall_ppm: 100000
replacement: manual
silence: true
faults:
  - {at: 0s, for: 11s, do: late, ppm: 250000, latency: 30ms}
  - {at: 0s, when: leads, for: 2.4s, do: disk-hang, node: itself}
  - {at: 0s, for: 11s, do: cancel, ppm: 125000}
  - {at: 0s, for: 11s, do: break-forward, ppm: 62500}
  - {at: 299.637ms, for: 1.999983s, do: no-descriptors, node: leader}
  - {at: 439.382ms, for: 13.476ms, do: clog, node: leader, peer: "2"}
  - {at: 1.029193s, for: 752.852ms, do: deaf, node: rising, peer: "2"}
  - {at: 1.186109s, for: 7.361076s, do: disk-error, node: rising, op: write, nth: 2}
  - {at: 1.752061s, for: 3.812287s, do: starve, node: leader, ppm: 800000, period: 100ms}
  - {at: 2.218034s, for: 1.545505s, do: damage-file, node: "4", part: older}
  - {at: 2.383255s, for: 1.380284s, do: stop, node: "1"}
  - {at: 2.894899s, for: 6.955142s, do: crash-at, node: follower, op: sync, nth: 1}
  - {at: 2.95037s, for: 5.535879s, do: crash-at, node: rising, op: persisted, nth: 12}
  - {at: 3.030898s, for: 675us, do: stop, node: rising}
  - {at: 3.371617s, for: 1.846351s, do: mtu, node: leader, bytes: 500, with_clients: true}
  - {at: 3.371617s, for: 1.846351s, do: isolate, node: follower}
  - {at: 3.390476s, for: 1.489522s, do: narrow, node: "3", rate: 500}
  - {at: 3.659541s, for: 98.308ms, do: slow, node: "1", latency: 84.927ms}
  - {at: 3.763539s, for: 1.994629s, do: isolate, node: "2"}
  - {at: 3.763539s, for: 1.994629s, do: isolate, node: "3"}
  - {at: 3.902885s, when: applies-change, for: 543.993ms, do: disk-full, node: itself}
  - {at: 4.020593s, for: 4.407047s, do: no-descriptors, node: follower}
  - {at: 4.29877s, for: 602.641ms, do: disk-hang, node: leader}
  - {at: 4.935749s, for: 763.182ms, do: disk-hang, node: leader}
  - {at: 5.320015s, for: 2.337ms, do: clog, node: rising, peer: "3"}
  - {at: 5.424228s, for: 3.777983s, do: no-descriptors, node: leader}
  - {at: 5.567438s, for: 1.021954s, do: slow, node: follower, latency: 112.766ms}
  - {at: 6.19236s, for: 4.328508s, do: no-descriptors, node: leader}
  - {at: 6.501097s, when: sends-snapshot, for: 63.393ms, do: clog, node: follower, peer: "2"}
  - {at: 6.70247s, for: 242.901ms, do: slow, node: follower, latency: 142.234ms}
  - {at: 6.979106s, for: 4.21ms, do: client-cut, node: leader}
  - {at: 7.091756s, for: 498.501ms, do: pause, node: "3"}
  - {at: 7.98901s, for: 416.434ms, do: swap-disks, node: leader, part: log}
  - {at: 8.186081s, for: 5.405ms, do: slow, node: leader, latency: 1.895615s}
  - {at: 8.262415s, for: 2.008303s, do: duplicate, ppm: 20000}
  - {at: 8.430984s, for: 5.024219s, do: disk-error, node: any, op: sync, nth: 10}
  - {at: 8.493899s, when: leads, after: 20.523ms, for: 23.872ms, do: pause, node: itself}
  - {at: 8.719034s, for: 860.74ms, do: one-way, node: leader}
  - {at: 8.85911s, for: 5.117272s, do: disk-error, node: rising, op: create, nth: 1}
  - {at: 9.132951s, for: 5.830436s, do: disk-error, node: leader, op: syncdir, nth: 1}
  - {at: 9.155033s, for: 361.94ms, do: clog, node: leader}
  - {at: 9.157639s, for: 1.595896s, do: disk-slow, node: rising, rate: 5000}
  - {at: 9.218946s, for: 1.119012s, do: slow, node: leader, latency: 51.668ms}
  - {at: 9.55537s, for: 509.272ms, do: disk-full, node: rising}
operations:
  - {at: 80.214ms, client: 4, do: clear, key: ' ', number: 13, keyed: true}
  - {at: 234.261ms, client: 4, do: delete, key: /, number: 26}
  - {at: 237.246ms, client: 2, do: put, key: /, number: 62, keyed: true}
  - {at: 320.666ms, client: 1, do: command, number: 138, form: txn, seed: 575655}
  - {at: 395.341ms, client: 1, do: put-if-present, key: ., number: 54}
  - {at: 415.389ms, client: 2, do: get, key: /, number: 58}
  - {at: 476.742ms, client: 2, do: put, key: ' ', number: 84, keyed: true}
  - {at: 659.799ms, client: 2, do: put, key: ' ', number: 79, keyed: true}
  - {at: 741.061ms, client: 1, do: command, number: 208, form: repeat, seed: 483861}
  - {at: 744.635ms, client: 2, do: again, number: 109}
  - {at: 840.143ms, client: 1, do: put, key: /, number: 94}
  - {at: 900.238ms, client: 1, do: command, number: 235, form: repeat, seed: 101799}
  - {at: 908.84ms, client: 4, do: clear, key: ., number: 88, keyed: true}
  - {at: 920.202ms, client: 1, do: again, number: 110}
  - {at: 958.359ms, client: 2, do: delete-swap, key: ' ', number: 16, keyed: true}
  - {at: 966.626ms, client: 1, do: again, number: 113}
  - {at: 997.95ms, client: 1, do: clear, key: ., number: 61, keyed: true}
  - {at: 1.036359s, client: 2, do: again, number: 108}
  - {at: 1.133707s, client: 3, do: put, key: k="1"&<b>, number: 3}
  - {at: 1.463777s, client: 1, do: command, number: 229, form: list-and-swap, seed: 774387}
  - {at: 1.463777s, client: 1, do: command, number: 230, form: txn, seed: 505645}
  - {at: 1.518011s, client: 1, do: command, number: 239, form: delete-most, seed: 563056}
  - {at: 1.542247s, client: 1, do: command, number: 182, form: repeat, seed: 365462}
  - {at: 1.569792s, client: 5, do: again, number: 111}
  - {at: 1.711s, client: 1, do: command, number: 169, form: txn, seed: 227169}
  - {at: 1.720388s, client: 1, do: get-at, key: ., node: 1, number: 19}
  - {at: 1.898225s, client: 3, do: again, number: 112}
  - {at: 1.916273s, client: 3, do: put, key: /, number: 81}
  - {at: 1.947577s, client: 2, do: again, number: 114}
  - {at: 1.964446s, client: 5, do: get, key: ' ', number: 72}
  - {at: 1.980716s, client: 4, do: put, key: ' ', number: 6, keyed: true}
  - {at: 1.990487s, client: 3, do: again, number: 115}
  - {at: 1.999109s, client: 2, do: get, key: /, number: 17}
  - {at: 2.056448s, client: 1, do: command, number: 149, form: put, seed: 255884}
  - {at: 2.114556s, client: 5, do: get-at, key: ' ', node: 1, number: 47}
  - {at: 2.226507s, client: 2, do: delete, key: k="1"&<b>, number: 35}
  - {at: 2.275799s, client: 1, do: transfer, number: 282}
  - {at: 2.374303s, client: 3, do: delete-swap, key: ., number: 43, keyed: true}
  - {at: 2.381156s, client: 5, do: delete, key: k="1"&<b>, number: 59}
  - {at: 2.43323s, client: 5, do: get, key: ., number: 51}
  - {at: 2.456946s, client: 1, do: put, key: /, number: 24, keyed: true}
  - {at: 2.488838s, client: 5, do: put, key: k1, number: 283}
  - {at: 2.595533s, client: 2, do: put, key: ., number: 48}
  - {at: 2.620511s, client: 3, do: put-if-absent, key: ., number: 20}
  - {at: 2.757666s, client: 2, do: put, key: k1, number: 286}
  - {at: 2.808028s, client: 1, do: command, number: 186, form: repeat, seed: 18567}
  - {at: 2.808028s, client: 1, do: command, number: 187, form: put, seed: 854906}
  - {at: 2.808028s, client: 1, do: command, number: 188, form: txn, seed: 874804}
  - {at: 2.808028s, client: 1, do: command, number: 189, form: txn, seed: 422235}
  - {at: 2.808028s, client: 1, do: command, number: 190, form: txn, seed: 51550}
  - {at: 2.808028s, client: 1, do: command, number: 191, form: txn, seed: 97524}
  - {at: 2.834844s, client: 4, do: compact, number: 87}
  - {at: 2.860188s, client: 1, do: get-at, key: ., node: 2, number: 4}
  - {at: 2.884098s, client: 1, do: command, number: 211, form: put, seed: 46432}
  - {at: 2.884098s, client: 1, do: command, number: 212, form: delete-most, seed: 118426}
  - {at: 2.884098s, client: 1, do: command, number: 213, form: repeat, seed: 934179}
  - {at: 2.884098s, client: 1, do: command, number: 214, form: txn, seed: 531757}
  - {at: 2.884098s, client: 1, do: command, number: 215, form: range, seed: 131885}
  - {at: 2.884098s, client: 1, do: command, number: 216, form: repeat, seed: 575872}
  - {at: 2.97674s, client: 2, do: get, key: /, number: 82}
  - {at: 2.990167s, client: 3, do: again, number: 116}
  - {at: 3.124504s, client: 3, do: put, key: k1, number: 284}
  - {at: 3.125424s, client: 2, do: get, key: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx, number: 39}
  - {at: 3.207401s, client: 1, do: command, number: 153, form: put, seed: 899401}
  - {at: 3.207401s, client: 1, do: command, number: 154, form: put, seed: 801157}
  - {at: 3.241865s, client: 1, do: add, node: 5, number: 105}
  - {at: 3.267332s, client: 2, do: put, key: k1, number: 285}
  - {at: 3.308815s, client: 1, do: put, key: ' ', number: 14, keyed: true}
  - {at: 3.316565s, client: 4, do: again, number: 118}
  - {at: 3.345448s, client: 1, do: again, number: 117}
  - {at: 3.378496s, client: 5, do: put, key: ., number: 44, keyed: true}
  - {at: 3.456529s, client: 3, do: past, number: 71}
  - {at: 3.461713s, client: 4, do: delete, key: ' ', number: 53, keyed: true}
  - {at: 3.462368s, client: 3, do: again, number: 120}
  - {at: 3.470274s, client: 1, do: command, number: 142, form: repeat, seed: 146609}
  - {at: 3.51444s, client: 1, do: command, number: 151, form: repeat, seed: 671354}
  - {at: 3.522996s, client: 1, do: put-if-absent, key: ., number: 92}
  - {at: 3.566772s, client: 4, do: delete, key: k="1"&<b>, number: 78, keyed: true}
  - {at: 3.575244s, client: 2, do: again, number: 121}
  - {at: 3.596573s, client: 4, do: again, number: 119}
  - {at: 3.76573s, client: 1, do: command, number: 228, form: txn, seed: 894187}
  - {at: 3.772099s, client: 2, do: get, key: ., number: 55}
  - {at: 3.775847s, client: 5, do: put, key: k="1"&<b>, number: 64}
  - {at: 3.81652s, client: 3, do: get-at, key: ., node: 2, number: 31}
  - {at: 4.042303s, client: 1, do: command, number: 176, form: txn, seed: 745681}
  - {at: 4.042303s, client: 1, do: command, number: 177, form: put, seed: 759906}
  - {at: 4.042303s, client: 1, do: command, number: 178, form: repeat, seed: 212299}
  - {at: 4.042303s, client: 1, do: command, number: 179, form: put, seed: 658498}
  - {at: 4.042303s, client: 1, do: command, number: 180, form: put, seed: 613298}
  - {at: 4.042303s, client: 1, do: command, number: 181, form: first-key, seed: 301323}
  - {at: 4.333862s, client: 1, do: command, number: 204, form: txn, seed: 695321}
  - {at: 4.380843s, client: 2, do: put-if-absent, key: k="1"&<b>, number: 74, keyed: true}
  - {at: 4.38219s, client: 3, do: again, number: 122}
  - {at: 4.448704s, client: 1, do: command, number: 155, form: txn, seed: 83310}
  - {at: 4.507864s, client: 5, do: clear, key: ., number: 27}
  - {at: 4.695941s, client: 4, do: get, key: ' ', number: 99}
  - {at: 4.759303s, client: 1, do: get, key: k="1"&<b>, number: 73}
  - {at: 4.847303s, client: 4, do: get-at, key: /, node: 3, number: 1}
  - {at: 4.853722s, client: 1, do: command, number: 218, form: put, seed: 953867}
  - {at: 4.853722s, client: 1, do: command, number: 219, form: repeat, seed: 496002}
  - {at: 4.853722s, client: 1, do: command, number: 220, form: txn, seed: 832014}
  - {at: 4.853722s, client: 1, do: command, number: 221, form: range, seed: 798281}
  - {at: 4.853722s, client: 1, do: command, number: 222, form: txn, seed: 256540}
  - {at: 4.853722s, client: 1, do: command, number: 223, form: put, seed: 369009}
  - {at: 4.881308s, client: 2, do: clear, key: k="1"&<b>, number: 5, keyed: true}
  - {at: 4.886302s, client: 1, do: command, number: 140, form: txn, seed: 958680}
  - {at: 4.886302s, client: 1, do: command, number: 141, form: put, seed: 887891}
  - {at: 4.9898s, client: 1, do: command, number: 198, form: txn, seed: 688705}
  - {at: 4.9898s, client: 1, do: command, number: 199, form: repeat, seed: 292607}
  - {at: 4.9898s, client: 1, do: command, number: 200, form: txn, seed: 116814}
  - {at: 4.9898s, client: 1, do: command, number: 201, form: txn, seed: 623877}
  - {at: 4.9898s, client: 1, do: command, number: 202, form: range, seed: 137546}
  - {at: 4.9898s, client: 1, do: command, number: 203, form: repeat, seed: 430845}
  - {at: 5.016354s, client: 5, do: delete, key: k="1"&<b>, number: 29}
  - {at: 5.027865s, client: 4, do: clear, key: ' ', number: 30}
  - {at: 5.119874s, client: 5, do: clear, key: ' ', number: 90}
  - {at: 5.133425s, client: 5, do: put-if-absent, key: /, number: 7}
  - {at: 5.255917s, client: 1, do: put, key: /, number: 89, keyed: true}
  - {at: 5.33066s, client: 5, do: put, key: /, number: 85, keyed: true}
  - {at: 5.340592s, client: 4, do: again, number: 125}
  - {at: 5.35925s, client: 1, do: command, number: 287, form: keep-values, seed: 46371}
  - {at: 5.35925s, client: 1, do: command, number: 288, form: keep-values, seed: 708460}
  - {at: 5.35925s, client: 1, do: command, number: 289, form: keep-values, seed: 55237}
  - {at: 5.35925s, client: 1, do: command, number: 290, form: keep-values, seed: 431662}
  - {at: 5.35925s, client: 1, do: command, number: 291, form: keep-values, seed: 301672}
  - {at: 5.35925s, client: 1, do: command, number: 292, form: keep-values, seed: 838434}
  - {at: 5.35925s, client: 1, do: command, number: 293, form: keep-values, seed: 463204}
  - {at: 5.35925s, client: 1, do: command, number: 294, form: keep-values, seed: 521296}
  - {at: 5.35925s, client: 1, do: command, number: 295, form: keep-values, seed: 955106}
  - {at: 5.35925s, client: 1, do: command, number: 296, form: keep-values, seed: 767328}
  - {at: 5.35925s, client: 1, do: command, number: 297, form: keep-values, seed: 29954}
  - {at: 5.35925s, client: 1, do: command, number: 298, form: keep-values, seed: 876515}
  - {at: 5.35925s, client: 1, do: command, number: 299, form: keep-values, seed: 746064}
  - {at: 5.35925s, client: 1, do: command, number: 300, form: keep-values, seed: 527086}
  - {at: 5.35925s, client: 1, do: command, number: 301, form: keep-values, seed: 887123}
  - {at: 5.35925s, client: 1, do: command, number: 302, form: keep-values, seed: 134859}
  - {at: 5.35925s, client: 1, do: command, number: 303, form: keep-values, seed: 524864}
  - {at: 5.35925s, client: 1, do: command, number: 304, form: keep-values, seed: 819061}
  - {at: 5.35925s, client: 1, do: command, number: 305, form: keep-values, seed: 215135}
  - {at: 5.35925s, client: 1, do: command, number: 306, form: keep-values, seed: 461929}
  - {at: 5.35925s, client: 1, do: command, number: 307, form: keep-values, seed: 121251}
  - {at: 5.35925s, client: 1, do: command, number: 308, form: keep-values, seed: 318475}
  - {at: 5.35925s, client: 1, do: command, number: 309, form: keep-values, seed: 216069}
  - {at: 5.35925s, client: 1, do: command, number: 310, form: keep-values, seed: 375464}
  - {at: 5.35925s, client: 1, do: command, number: 311, form: keep-values, seed: 486595}
  - {at: 5.35925s, client: 1, do: command, number: 312, form: keep-values, seed: 351456}
  - {at: 5.35925s, client: 1, do: command, number: 313, form: keep-values, seed: 478229}
  - {at: 5.35925s, client: 1, do: command, number: 314, form: keep-values, seed: 440306}
  - {at: 5.35925s, client: 1, do: command, number: 315, form: keep-values, seed: 412581}
  - {at: 5.35925s, client: 1, do: command, number: 316, form: keep-values, seed: 447727}
  - {at: 5.35925s, client: 1, do: command, number: 317, form: keep-values, seed: 691456}
  - {at: 5.35925s, client: 1, do: command, number: 318, form: keep-values, seed: 958415}
  - {at: 5.35925s, client: 1, do: command, number: 319, form: keep-values, seed: 877566}
  - {at: 5.35925s, client: 1, do: command, number: 320, form: keep-values, seed: 307762}
  - {at: 5.35925s, client: 1, do: command, number: 321, form: keep-values, seed: 942277}
  - {at: 5.35925s, client: 1, do: command, number: 322, form: keep-values, seed: 195350}
  - {at: 5.35925s, client: 1, do: command, number: 323, form: keep-values, seed: 75094}
  - {at: 5.35925s, client: 1, do: command, number: 324, form: keep-values, seed: 3665}
  - {at: 5.35925s, client: 1, do: command, number: 325, form: keep-values, seed: 865}
  - {at: 5.35925s, client: 1, do: command, number: 326, form: keep-values, seed: 642427}
  - {at: 5.35925s, client: 1, do: command, number: 327, form: keep-values, seed: 883307}
  - {at: 5.35925s, client: 1, do: command, number: 328, form: keep-values, seed: 985732}
  - {at: 5.35925s, client: 1, do: command, number: 329, form: keep-values, seed: 491390}
  - {at: 5.35925s, client: 1, do: command, number: 330, form: keep-values, seed: 847336}
  - {at: 5.35925s, client: 1, do: command, number: 331, form: keep-values, seed: 171729}
  - {at: 5.35925s, client: 1, do: command, number: 332, form: keep-values, seed: 386297}
  - {at: 5.35925s, client: 1, do: command, number: 333, form: keep-values, seed: 323520}
  - {at: 5.35925s, client: 1, do: command, number: 334, form: keep-values, seed: 896721}
  - {at: 5.35925s, client: 1, do: command, number: 335, form: keep-values, seed: 329676}
  - {at: 5.35925s, client: 1, do: command, number: 336, form: keep-values, seed: 59822}
  - {at: 5.35925s, client: 1, do: command, number: 337, form: keep-values, seed: 657721}
  - {at: 5.35925s, client: 1, do: command, number: 338, form: keep-values, seed: 567418}
  - {at: 5.35925s, client: 1, do: command, number: 339, form: keep-values, seed: 947547}
  - {at: 5.35925s, client: 1, do: command, number: 340, form: keep-values, seed: 871952}
  - {at: 5.35925s, client: 1, do: command, number: 341, form: keep-values, seed: 695205}
  - {at: 5.35925s, client: 1, do: command, number: 342, form: keep-values, seed: 147833}
  - {at: 5.35925s, client: 1, do: command, number: 343, form: keep-values, seed: 136129}
  - {at: 5.35925s, client: 1, do: command, number: 344, form: keep-values, seed: 393536}
  - {at: 5.35925s, client: 1, do: command, number: 345, form: keep-values, seed: 122222}
  - {at: 5.35925s, client: 1, do: command, number: 346, form: keep-values, seed: 767525}
  - {at: 5.35925s, client: 1, do: command, number: 347, form: keep-values, seed: 467559}
  - {at: 5.35925s, client: 1, do: command, number: 348, form: keep-values, seed: 49593}
  - {at: 5.35925s, client: 1, do: command, number: 349, form: keep-values, seed: 806012}
  - {at: 5.35925s, client: 1, do: command, number: 350, form: keep-values, seed: 839933}
  - {at: 5.35925s, client: 1, do: command, number: 351, form: keep-values, seed: 306618}
  - {at: 5.35925s, client: 1, do: command, number: 352, form: keep-values, seed: 911820}
  - {at: 5.35925s, client: 1, do: command, number: 353, form: keep-values, seed: 411421}
  - {at: 5.35925s, client: 1, do: command, number: 354, form: keep-values, seed: 876091}
  - {at: 5.35925s, client: 1, do: command, number: 355, form: keep-values, seed: 340548}
  - {at: 5.35925s, client: 1, do: command, number: 356, form: keep-values, seed: 448943}
  - {at: 5.35925s, client: 1, do: command, number: 357, form: keep-values, seed: 208807}
  - {at: 5.35925s, client: 1, do: command, number: 358, form: keep-values, seed: 437133}
  - {at: 5.35925s, client: 1, do: command, number: 359, form: keep-values, seed: 973780}
  - {at: 5.35925s, client: 1, do: command, number: 360, form: keep-values, seed: 975054}
  - {at: 5.35925s, client: 1, do: command, number: 361, form: keep-values, seed: 68372}
  - {at: 5.35925s, client: 1, do: command, number: 362, form: keep-values, seed: 392656}
  - {at: 5.35925s, client: 1, do: command, number: 363, form: keep-values, seed: 239764}
  - {at: 5.35925s, client: 1, do: command, number: 364, form: keep-values, seed: 590826}
  - {at: 5.35925s, client: 1, do: command, number: 365, form: keep-values, seed: 772621}
  - {at: 5.35925s, client: 1, do: command, number: 366, form: keep-values, seed: 297835}
  - {at: 5.35925s, client: 1, do: command, number: 367, form: keep-values, seed: 138448}
  - {at: 5.35925s, client: 1, do: command, number: 368, form: keep-values, seed: 416576}
  - {at: 5.35925s, client: 1, do: command, number: 369, form: keep-values, seed: 396622}
  - {at: 5.35925s, client: 1, do: command, number: 370, form: keep-values, seed: 437402}
  - {at: 5.35925s, client: 1, do: command, number: 371, form: keep-values, seed: 961082}
  - {at: 5.35925s, client: 1, do: command, number: 372, form: keep-values, seed: 154137}
  - {at: 5.35925s, client: 1, do: command, number: 373, form: keep-values, seed: 931995}
  - {at: 5.35925s, client: 1, do: command, number: 374, form: keep-values, seed: 728478}
  - {at: 5.35925s, client: 1, do: command, number: 375, form: keep-values, seed: 454602}
  - {at: 5.35925s, client: 1, do: command, number: 376, form: keep-values, seed: 603496}
  - {at: 5.35925s, client: 1, do: command, number: 377, form: keep-values, seed: 191624}
  - {at: 5.35925s, client: 1, do: command, number: 378, form: keep-values, seed: 977763}
  - {at: 5.35925s, client: 1, do: command, number: 379, form: keep-values, seed: 808775}
  - {at: 5.35925s, client: 1, do: command, number: 380, form: keep-values, seed: 421092}
  - {at: 5.35925s, client: 1, do: command, number: 381, form: keep-values, seed: 770218}
  - {at: 5.35925s, client: 1, do: command, number: 382, form: keep-values, seed: 939705}
  - {at: 5.361513s, client: 3, do: get, key: k="1"&<b>, number: 67}
  - {at: 5.396099s, client: 3, do: promote, node: 5, number: 106}
  - {at: 5.429941s, client: 2, do: get, key: /, number: 70}
  - {at: 5.475763s, client: 1, do: command, number: 205, form: put, seed: 299196}
  - {at: 5.486066s, client: 4, do: pages, node: 3, number: 75}
  - {at: 5.504744s, client: 1, do: command, number: 232, form: list-and-swap, seed: 630715}
  - {at: 5.567139s, client: 4, do: get, key: k="1"&<b>, number: 37}
  - {at: 5.589982s, client: 1, do: command, number: 207, form: range, seed: 958644}
  - {at: 5.617911s, client: 4, do: get, key: /, number: 77}
  - {at: 5.679206s, client: 1, do: command, number: 194, form: list-and-swap, seed: 111700}
  - {at: 5.697704s, client: 1, do: command, number: 217, form: txn, seed: 376023}
  - {at: 5.698599s, client: 1, do: command, number: 185, form: put, seed: 345329}
  - {at: 5.717165s, client: 1, do: put, key: ' ', number: 46, keyed: true}
  - {at: 5.720019s, client: 1, do: again, number: 126}
  - {at: 5.727805s, client: 5, do: again, number: 124}
  - {at: 5.740031s, client: 2, do: again, number: 123}
  - {at: 5.7796s, client: 2, do: get, key: ., number: 50}
  - {at: 5.844293s, client: 1, do: command, number: 193, form: txn, seed: 382191}
  - {at: 5.862597s, client: 2, do: get, key: k="1"&<b>, number: 66}
  - {at: 5.961673s, client: 1, do: command, number: 231, form: txn, seed: 75882}
  - {at: 5.976784s, client: 5, do: transfer, node: 2, number: 107}
  - {at: 6.208393s, client: 4, do: clear, key: k="1"&<b>, number: 63, keyed: true}
  - {at: 6.209726s, client: 5, do: again, number: 127}
  - {at: 6.311344s, client: 1, do: command, number: 195, form: range, seed: 480832}
  - {at: 6.416217s, client: 1, do: get-at, key: k="1"&<b>, node: 4, number: 42}
  - {at: 6.468456s, client: 2, do: put-if-absent, key: ., number: 80, keyed: true}
  - {at: 6.470986s, client: 2, do: again, number: 128}
  - {at: 6.508368s, client: 1, do: command, number: 224, form: range, seed: 715420}
  - {at: 6.618679s, client: 3, do: get-at, key: ., node: 2, number: 86}
  - {at: 6.619835s, client: 2, do: put-if-present, key: k="1"&<b>, number: 2, keyed: true}
  - {at: 6.90323s, client: 1, do: get, key: ' ', number: 36}
  - {at: 7.065501s, client: 1, do: put, key: /, number: 23}
  - {at: 7.26054s, client: 1, do: again, number: 129}
  - {at: 7.289922s, client: 1, do: command, number: 240, form: compact, seed: 741856}
  - {at: 7.289922s, client: 1, do: command, number: 241, form: put, seed: 811476}
  - {at: 7.289922s, client: 1, do: command, number: 242, form: range, seed: 689797}
  - {at: 7.289922s, client: 1, do: command, number: 243, form: put, seed: 391915}
  - {at: 7.289922s, client: 1, do: command, number: 244, form: txn, seed: 777907}
  - {at: 7.289922s, client: 1, do: command, number: 245, form: repeat, seed: 230063}
  - {at: 7.337623s, client: 2, do: put, key: /, number: 96}
  - {at: 7.342982s, client: 3, do: delete, key: k="1"&<b>, number: 11}
  - {at: 7.345964s, client: 1, do: command, number: 383, form: compare-all, seed: 791652}
  - {at: 7.345964s, client: 1, do: command, number: 384, form: compare-all, seed: 105599}
  - {at: 7.345964s, client: 1, do: command, number: 385, form: compare-all, seed: 957927}
  - {at: 7.345964s, client: 1, do: command, number: 386, form: compare-all, seed: 125830}
  - {at: 7.345964s, client: 1, do: command, number: 387, form: compare-all, seed: 222992}
  - {at: 7.345964s, client: 1, do: command, number: 388, form: compare-all, seed: 923013}
  - {at: 7.345964s, client: 1, do: command, number: 389, form: compare-all, seed: 590715}
  - {at: 7.345964s, client: 1, do: command, number: 390, form: compare-all, seed: 126536}
  - {at: 7.354007s, client: 1, do: command, number: 206, form: put, seed: 723833}
  - {at: 7.369579s, client: 1, do: command, number: 170, form: repeat, seed: 515639}
  - {at: 7.41931s, client: 5, do: put, key: /, number: 93, keyed: true}
  - {at: 7.501229s, client: 4, do: get, key: k="1"&<b>, number: 56}
  - {at: 7.516758s, client: 1, do: command, number: 252, form: range, seed: 469538}
  - {at: 7.516758s, client: 1, do: command, number: 253, form: txn, seed: 750777}
  - {at: 7.516758s, client: 1, do: command, number: 254, form: txn, seed: 581945}
  - {at: 7.516758s, client: 1, do: command, number: 255, form: txn, seed: 147972}
  - {at: 7.516758s, client: 1, do: command, number: 256, form: txn, seed: 551667}
  - {at: 7.516758s, client: 1, do: command, number: 257, form: txn, seed: 130329}
  - {at: 7.550061s, client: 1, do: command, number: 246, form: txn, seed: 973666}
  - {at: 7.550061s, client: 1, do: command, number: 247, form: put, seed: 394816}
  - {at: 7.550061s, client: 1, do: command, number: 248, form: list-and-swap, seed: 161064}
  - {at: 7.550061s, client: 1, do: command, number: 249, form: txn, seed: 816918}
  - {at: 7.550061s, client: 1, do: command, number: 250, form: repeat, seed: 756019}
  - {at: 7.550061s, client: 1, do: command, number: 251, form: delete-most, seed: 555701}
  - {at: 7.566125s, client: 1, do: command, number: 174, form: put, seed: 629970}
  - {at: 7.566125s, client: 1, do: command, number: 175, form: txn, seed: 478800}
  - {at: 7.753775s, client: 1, do: put-if-absent, key: k="1"&<b>, number: 60}
  - {at: 7.784009s, client: 3, do: compact, number: 45}
  - {at: 7.803397s, client: 2, do: get-at, key: ' ', node: 4, number: 12}
  - {at: 7.826558s, client: 2, do: put, key: ' ', number: 25}
  - {at: 7.830977s, client: 4, do: delete, key: k="1"&<b>, number: 22}
  - {at: 7.860839s, client: 1, do: command, number: 210, form: txn, seed: 503314}
  - {at: 7.880586s, client: 4, do: put, key: ' ', number: 76, keyed: true}
  - {at: 7.889963s, client: 1, do: again, number: 131}
  - {at: 8.030925s, client: 1, do: command, number: 391, form: delete-most, seed: 400089}
  - {at: 8.030925s, client: 1, do: command, number: 392, form: delete-most, seed: 573602}
  - {at: 8.030925s, client: 1, do: command, number: 393, form: delete-most, seed: 603244}
  - {at: 8.030925s, client: 1, do: command, number: 394, form: delete-most, seed: 62480}
  - {at: 8.030925s, client: 1, do: command, number: 395, form: delete-most, seed: 343493}
  - {at: 8.030925s, client: 1, do: command, number: 396, form: delete-most, seed: 986036}
  - {at: 8.030925s, client: 1, do: command, number: 397, form: delete-most, seed: 915351}
  - {at: 8.030925s, client: 1, do: command, number: 398, form: delete-most, seed: 800798}
  - {at: 8.043711s, client: 2, do: put, key: k="1"&<b>, number: 65}
  - {at: 8.109019s, client: 1, do: command, number: 236, form: delete, seed: 552713}
  - {at: 8.167816s, client: 1, do: command, number: 162, form: txn, seed: 492853}
  - {at: 8.211488s, client: 4, do: get, key: ., number: 91}
  - {at: 8.384184s, client: 4, do: again, number: 130}
  - {at: 8.395741s, client: 1, do: command, number: 399, form: first-key, seed: 589229}
  - {at: 8.395741s, client: 1, do: command, number: 400, form: first-key, seed: 532275}
  - {at: 8.395741s, client: 1, do: command, number: 401, form: first-key, seed: 362827}
  - {at: 8.395741s, client: 1, do: command, number: 402, form: first-key, seed: 197737}
  - {at: 8.395741s, client: 1, do: command, number: 403, form: first-key, seed: 280613}
  - {at: 8.395741s, client: 1, do: command, number: 404, form: first-key, seed: 945383}
  - {at: 8.395741s, client: 1, do: command, number: 405, form: first-key, seed: 781054}
  - {at: 8.395741s, client: 1, do: command, number: 406, form: first-key, seed: 690739}
  - {at: 8.427468s, client: 3, do: put-if-present, key: k="1"&<b>, number: 52}
  - {at: 8.439433s, client: 5, do: put, key: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx, number: 10}
  - {at: 8.454994s, client: 1, do: command, number: 209, form: txn, seed: 37368}
  - {at: 8.540023s, client: 2, do: get, key: k="1"&<b>, number: 41}
  - {at: 8.594461s, client: 1, do: command, number: 196, form: txn, seed: 968083}
  - {at: 8.594461s, client: 1, do: command, number: 197, form: repeat, seed: 262292}
  - {at: 8.595475s, client: 5, do: get, key: ., number: 18}
  - {at: 8.624974s, client: 3, do: get, key: ' ', number: 97}
  - {at: 8.710833s, client: 1, do: command, number: 192, form: delete, seed: 445478}
  - {at: 8.81817s, client: 3, do: put, key: /, target: deposed, number: 104}
  - {at: 9.036954s, client: 3, do: put-if-absent, key: ' ', number: 68}
  - {at: 9.048569s, client: 2, do: put, key: ., number: 32, keyed: true}
  - {at: 9.05467s, client: 2, do: again, number: 132}
  - {at: 9.088936s, client: 1, do: command, number: 226, form: txn, seed: 493018}
  - {at: 9.088936s, client: 1, do: command, number: 227, form: repeat, seed: 629136}
  - {at: 9.093091s, client: 1, do: command, number: 183, form: repeat, seed: 234267}
  - {at: 9.093091s, client: 1, do: command, number: 184, form: grant, seed: 549330}
  - {at: 9.123798s, client: 1, do: command, number: 152, form: repeat, seed: 930765}
  - {at: 9.199033s, client: 2, do: put-if-absent, key: ., number: 57}
  - {at: 9.199127s, client: 3, do: put, key: /, target: deposed, number: 100}
  - {at: 9.207295s, client: 4, do: put, key: /, target: deposed, number: 103}
  - {at: 9.233003s, client: 4, do: put, key: k="1"&<b>, target: deposed, number: 101}
  - {at: 9.256589s, client: 2, do: put, key: /, target: deposed, number: 102}
  - {at: 9.279473s, client: 3, do: put, key: ' ', number: 28, keyed: true}
  - {at: 9.279789s, client: 2, do: again, number: 133}
  - {at: 9.286239s, client: 2, do: get, key: /, number: 95}
  - {at: 9.44686s, client: 4, do: put, key: /, number: 33, keyed: true}
  - {at: 9.500056s, client: 1, do: command, number: 233, form: txn, seed: 223602}
  - {at: 9.505331s, client: 1, do: command, number: 225, form: txn, seed: 227566}
  - {at: 9.565927s, client: 1, do: command, number: 163, form: txn, seed: 592248}
  - {at: 9.565927s, client: 1, do: command, number: 164, form: txn, seed: 247400}
  - {at: 9.565927s, client: 1, do: command, number: 165, form: delete-most, seed: 401322}
  - {at: 9.565927s, client: 1, do: command, number: 166, form: first-key, seed: 875991}
  - {at: 9.565927s, client: 1, do: command, number: 167, form: grant, seed: 888837}
  - {at: 9.565927s, client: 1, do: command, number: 168, form: repeat, seed: 566904}
  - {at: 9.675081s, client: 1, do: command, number: 234, form: txn, seed: 104585}
  - {at: 9.678553s, client: 1, do: command, number: 172, form: txn, seed: 98561}
  - {at: 9.678553s, client: 1, do: command, number: 173, form: put, seed: 759524}
  - {at: 9.744549s, client: 3, do: put, key: ' ', number: 34}
  - {at: 9.771389s, client: 1, do: command, number: 156, form: keep-values, seed: 421819}
  - {at: 9.771389s, client: 1, do: command, number: 157, form: repeat, seed: 831094}
  - {at: 9.771389s, client: 1, do: command, number: 158, form: put, seed: 220528}
  - {at: 9.771389s, client: 1, do: command, number: 159, form: compact, seed: 22109}
  - {at: 9.771389s, client: 1, do: command, number: 160, form: txn, seed: 61617}
  - {at: 9.771389s, client: 1, do: command, number: 161, form: txn, seed: 330871}
  - {at: 9.776032s, client: 3, do: get-at, key: ., node: 2, number: 49}
  - {at: 10.13558s, client: 4, do: get-at, key: /, node: 2, number: 98}
  - {at: 10.300619s, client: 1, do: command, number: 139, form: txn, seed: 287660}
  - {at: 10.330039s, client: 2, do: pages, number: 21}
  - {at: 10.344852s, client: 1, do: command, number: 150, form: txn, seed: 144676}
  - {at: 10.348393s, client: 1, do: clear, key: ' ', number: 83}
  - {at: 10.359333s, client: 3, do: put-if-absent, key: k="1"&<b>, number: 40, keyed: true}
  - {at: 10.362575s, client: 4, do: again, number: 135}
  - {at: 10.364606s, client: 3, do: again, number: 134}
  - {at: 10.432532s, client: 1, do: command, number: 143, form: repeat, seed: 657239}
  - {at: 10.432532s, client: 1, do: command, number: 144, form: put, seed: 702836}
  - {at: 10.432532s, client: 1, do: command, number: 145, form: list-and-swap, seed: 650558}
  - {at: 10.432532s, client: 1, do: command, number: 146, form: txn, seed: 810562}
  - {at: 10.432532s, client: 1, do: command, number: 147, form: repeat, seed: 481263}
  - {at: 10.432532s, client: 1, do: command, number: 148, form: txn, seed: 671541}
  - {at: 10.447249s, client: 1, do: command, number: 258, form: invalid, seed: 198292}
  - {at: 10.447249s, client: 1, do: command, number: 259, form: invalid, seed: 864154}
  - {at: 10.447249s, client: 1, do: command, number: 260, form: invalid, seed: 978132}
  - {at: 10.447249s, client: 1, do: command, number: 261, form: invalid, seed: 572503}
  - {at: 10.447249s, client: 1, do: command, number: 262, form: invalid, seed: 869969}
  - {at: 10.447249s, client: 1, do: command, number: 263, form: invalid, seed: 924255}
  - {at: 10.447249s, client: 1, do: command, number: 264, form: invalid, seed: 298036}
  - {at: 10.447249s, client: 1, do: command, number: 265, form: invalid, seed: 843913}
  - {at: 10.447249s, client: 1, do: command, number: 266, form: invalid, seed: 52049}
  - {at: 10.447249s, client: 1, do: command, number: 267, form: invalid, seed: 637646}
  - {at: 10.447249s, client: 1, do: command, number: 268, form: invalid, seed: 749392}
  - {at: 10.447249s, client: 1, do: command, number: 269, form: invalid, seed: 449489}
  - {at: 10.447249s, client: 1, do: command, number: 270, form: invalid, seed: 184372}
  - {at: 10.447249s, client: 1, do: command, number: 271, form: invalid, seed: 859799}
  - {at: 10.447249s, client: 1, do: command, number: 272, form: invalid, seed: 839041}
  - {at: 10.447249s, client: 1, do: command, number: 273, form: invalid, seed: 149684}
  - {at: 10.447249s, client: 1, do: command, number: 274, form: invalid, seed: 931082}
  - {at: 10.447249s, client: 1, do: command, number: 275, form: invalid, seed: 363426}
  - {at: 10.447249s, client: 1, do: command, number: 276, form: invalid, seed: 249714}
  - {at: 10.447249s, client: 1, do: command, number: 277, form: invalid, seed: 714573}
  - {at: 10.447249s, client: 1, do: command, number: 278, form: invalid, seed: 480735}
  - {at: 10.447249s, client: 1, do: command, number: 279, form: invalid, seed: 485682}
  - {at: 10.447249s, client: 1, do: command, number: 280, form: invalid, seed: 742620}
  - {at: 10.447249s, client: 1, do: command, number: 281, form: invalid, seed: 280099}
  - {at: 10.502943s, client: 2, do: get-at, key: /, node: 4, number: 15}
  - {at: 10.509123s, client: 4, do: put-if-present, key: k="1"&<b>, number: 69, keyed: true}
  - {at: 10.515044s, client: 2, do: again, number: 136}
  - {at: 10.551166s, client: 4, do: put, key: /, number: 9}
  - {at: 10.552352s, client: 1, do: command, number: 171, form: txn, seed: 508576}
  - {at: 10.784418s, client: 1, do: put-if-absent, key: ' ', number: 38, keyed: true}
  - {at: 10.913407s, client: 1, do: get-stale, key: k="1"&<b>, node: 2, number: 8}
  - {at: 10.981495s, client: 1, do: command, number: 237, form: list-and-swap, seed: 7466}
  - {at: 10.981495s, client: 1, do: command, number: 238, form: repeat, seed: 552454}
  - {at: 11s, client: 5, do: again, number: 137}
