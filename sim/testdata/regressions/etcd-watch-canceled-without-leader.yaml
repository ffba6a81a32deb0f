# With the bug etcd-watch-canceled-without-leader of sim/bugs (a node without a leader cancels a watch of etcd permanently, instead of ending the stream so that it resumes)
# this run fails the check "watch".
version: 1
seed: 28
profile: etcd
nodes: 5
spares: 2
safety: 14s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 20
  entry_bytes: 2000
  entry_commands: 1
  uncommitted_bytes: 500
  read_retry_ticks: 1
  maintain_steps: 1
  snapshot_entries: 20
  tail_entries: 8
  segment_bytes: 4096
  sessions_max: 3
  lease_reads: true
  history_time: 5s
  rebuild_deletes: 4
  knobs:
    lease_end_keys: 7
    history_segments: 5
    leaf_keys: 4
    free_block_cells: 6
    commit_trim_writes: 3
    floor_bytes: 5
    key_versions: 2
    defrag_gain_bytes: 1
    defrag_stable_calls: 4
    lease_part_keys: 2
    lease_page_keys: 4
    ready_lag_entries: 24
    encode_buffer_bytes: 1
    snapshot_bytes: 5954
    tail_entries: 1
    received_bytes: 1024
    forward_packet_bytes: 73
    hub_retain_watchers: 1
    etcd_stream_keys: 2
    etcd_stream_bytes: 50
    etcd_unreserved_keys: 2
    etcd_txn_keys: 16
    etcd_fragment_bytes: 200
    frame_bytes: 3
    log_write_bytes: 27
    log_span_bytes: 2
  knobs_differ: true
network:
  latency_min: 500us
  latency_max: 20ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 2ms
clients:
  count: 8
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 3s
  controllers: 4
  etcd_watchers: 2
  commands:
    keys: 2
    operations: 12
    value_bytes: 1000
    ranges: true
    past: true
    previous: true
    keep: true
    private_leases: true
    request_keys: true
    sequences: true
etcd:
  writes: true
  slow_reads: true
  admin: true
  pause: 2s
  stall_ppm: 100000
replacement: automatic
silence: true
faults:
  - {at: 0s, for: 14s, do: late, ppm: 250000, latency: 30ms}
  - {at: 0s, for: 14s, do: cancel, ppm: 125000}
  - {at: 0s, for: 14s, do: break-forward, ppm: 62500}
  - {at: 1.215933s, for: 642.83ms, do: isolate, node: follower}
  - {at: 1.858763s, when: sends-snapshot, for: 500ms, do: duplicate, ppm: 800000}
  - {at: 1.858763s, when: sends-snapshot, for: 146.13ms, do: busy, node: other}
  - {at: 2.919349s, for: 263.189ms, do: isolate, node: follower}
  - {at: 3.182538s, when: sends-snapshot, for: 500ms, do: duplicate, ppm: 800000}
  - {at: 3.182538s, when: sends-snapshot, for: 1.415482s, do: busy, node: other}
  - {at: 3.182538s, when: sends-snapshot, for: 2s, do: slow, node: other, latency: 21.737ms}
  - {at: 3.182538s, when: sends-snapshot, after: 2.217ms, for: 1.933067s, do: busy, node: other}
  - {at: 4.071321s, for: 2.28315s, do: damage-file, node: "5", part: zeroed}
  - {at: 4.263949s, for: 2.090522s, do: stop, node: "1"}
  - {at: 4.263949s, for: 2.090522s, do: isolate, node: "2"}
  - {at: 4.55837s, for: 1.326367s, do: disk-slow, node: follower, latency: 893.528ms}
  - {at: 4.55837s, when: takes-snapshot, for: 187.721ms, do: stop, node: leader}
  - {at: 6.354471s, for: 2.350646s, do: stop, node: "3"}
  - {at: 6.354471s, for: 2.350646s, do: crash, node: "4"}
  - {at: 6.739271s, for: 1.560291s, do: disk-slow, node: follower, latency: 346.788ms}
  - {at: 6.739271s, when: takes-snapshot, for: 403.18ms, do: stop, node: leader}
  - {at: 8.730132s, for: 590.737ms, do: disk-slow, node: follower, latency: 37.267ms}
  - {at: 8.730132s, when: takes-snapshot, for: 274.303ms, do: stop, node: leader}
  - {at: 10.772241s, for: 394.89ms, do: deaf, node: follower}
  - {at: 11.167131s, when: sends-snapshot, for: 2s, do: slow, node: other, latency: 10.541ms}
  - {at: 11.167131s, when: sends-snapshot, after: 55.134ms, for: 1.259867s, do: busy, node: other}
  - {at: 12.167131s, when: sends-snapshot, for: 200ms, do: disk-full, node: other, nth: 10}
  - {at: 12.46425s, for: 1.042223s, do: disk-slow, node: follower, latency: 67.758ms}
  - {at: 12.46425s, when: takes-snapshot, for: 336.379ms, do: stop, node: leader}
  - {at: 12.5s, for: 707.631ms, do: isolate, node: follower}
  - {at: 12.5s, for: 808.525ms, do: isolate, node: follower}
  - {at: 13.075445s, do: disk-hang, node: leader, stays: true}
operations:
  - {at: 1.254227s, client: 2, do: txn, key: k1, target: deposed, number: 12}
  - {at: 1.304593s, client: 5, do: put, key: k1, target: deposed, number: 115}
  - {at: 1.368806s, client: 5, do: put, key: k1, target: deposed, number: 81}
  - {at: 1.392727s, client: 6, do: put, key: k1, target: deposed, number: 84}
  - {at: 1.402037s, client: 4, do: txn, key: k1, number: 97, keyed: true}
  - {at: 1.407767s, client: 3, do: again, number: 127}
  - {at: 1.441098s, client: 8, do: put, key: k2, target: deposed, number: 110}
  - {at: 1.479095s, client: 1, do: put, key: k2, target: deposed, number: 93}
  - {at: 1.491518s, client: 4, do: put, key: k1, target: deposed, number: 90}
  - {at: 1.503702s, client: 5, do: txn, key: k1, target: deposed, number: 66}
  - {at: 1.547953s, client: 8, do: put, key: k2, target: deposed, number: 17}
  - {at: 1.587669s, client: 3, do: put, key: k1, target: deposed, number: 45}
  - {at: 1.590118s, client: 4, do: put, key: k2, target: deposed, number: 53}
  - {at: 1.590558s, client: 6, do: txn, key: k2, target: deposed, number: 121}
  - {at: 1.593215s, client: 8, do: put-if-present, key: k2, target: deposed, number: 75}
  - {at: 1.628648s, client: 8, do: txn, key: k2, target: deposed, number: 42}
  - {at: 1.666023s, client: 8, do: put, key: k2, target: deposed, number: 95}
  - {at: 1.735144s, client: 1, do: get-at, key: k2, target: leader, number: 116}
  - {at: 1.741622s, client: 1, do: backup, node: 3, number: 129}
  - {at: 1.758569s, client: 5, do: txn, key: k1, target: deposed, number: 48}
  - {at: 1.759807s, client: 3, do: put, key: k1, target: deposed, number: 117}
  - {at: 1.771431s, client: 3, do: put, key: k2, target: deposed, number: 105}
  - {at: 1.788573s, client: 5, do: put, key: k2, target: deposed, number: 9}
  - {at: 1.805039s, client: 3, do: put, key: k2, target: deposed, number: 43}
  - {at: 2.966877s, client: 6, do: put, key: k1, target: deposed, number: 50}
  - {at: 2.999112s, client: 8, do: put, key: k1, target: deposed, number: 6}
  - {at: 3.001459s, client: 2, do: put, key: k1, target: deposed, number: 124}
  - {at: 3.024279s, client: 4, do: put, key: k1, target: deposed, number: 38}
  - {at: 3.05645s, client: 8, do: put, key: k1, target: deposed, number: 33}
  - {at: 3.060031s, client: 3, do: txn, key: k1, target: deposed, number: 68}
  - {at: 3.094854s, client: 8, do: put, key: k1, target: deposed, number: 35}
  - {at: 3.094868s, client: 3, do: txn, key: k1, target: deposed, number: 21}
  - {at: 3.13071s, client: 8, do: put, key: k2, target: deposed, number: 72}
  - {at: 3.156545s, client: 5, do: put, key: k2, target: deposed, number: 125}
  - {at: 3.160156s, client: 4, do: txn, key: k2, target: deposed, number: 98}
  - {at: 3.161608s, client: 6, do: txn, key: k2, target: deposed, number: 28}
  - {at: 3.163791s, client: 2, do: put-if-present, key: k2, target: deposed, number: 85}
  - {at: 3.825734s, client: 1, do: command, number: 133, form: open-session, seed: 690606}
  - {at: 3.937853s, client: 1, do: command, number: 175, form: put, seed: 527633}
  - {at: 3.960027s, client: 1, do: command, number: 154, form: get, seed: 275260}
  - {at: 3.991534s, client: 1, do: command, number: 176, form: leases, seed: 155172}
  - {at: 3.991534s, client: 1, do: command, number: 177, form: leases, seed: 990075}
  - {at: 3.991534s, client: 1, do: command, number: 178, form: keep-values, seed: 574323}
  - {at: 3.991534s, client: 1, do: command, number: 179, form: compact, seed: 178758}
  - {at: 3.991534s, client: 1, do: command, number: 180, form: revoke, seed: 103065}
  - {at: 3.991534s, client: 1, do: command, number: 181, form: keep-alive, seed: 413683}
  - {at: 4.005849s, client: 1, do: command, number: 158, form: open-session, seed: 406965}
  - {at: 4.126371s, client: 1, do: command, number: 167, form: keep-values, seed: 468453}
  - {at: 4.271828s, client: 1, do: command, number: 134, form: leases, seed: 846725}
  - {at: 4.271828s, client: 1, do: command, number: 135, form: revoke, seed: 968271}
  - {at: 4.271828s, client: 1, do: command, number: 136, form: delete, seed: 777485}
  - {at: 4.271828s, client: 1, do: command, number: 137, form: range, seed: 134517}
  - {at: 4.271828s, client: 1, do: command, number: 138, form: txn, seed: 951159}
  - {at: 4.271828s, client: 1, do: command, number: 139, form: close-session, seed: 451398}
  - {at: 4.302148s, client: 1, do: command, number: 186, form: range, seed: 867070}
  - {at: 4.302148s, client: 1, do: command, number: 187, form: get, seed: 210079}
  - {at: 4.449236s, client: 1, do: command, number: 153, form: list-and-swap, seed: 772722}
  - {at: 4.521392s, client: 1, do: command, number: 155, form: txn, seed: 178107}
  - {at: 4.533983s, client: 1, do: command, number: 184, form: open-session, seed: 378353}
  - {at: 4.533983s, client: 1, do: command, number: 185, form: put, seed: 355024}
  - {at: 4.542422s, client: 1, do: command, number: 149, form: txn, seed: 353197}
  - {at: 4.573223s, client: 2, do: txn, key: k1, target: deposed, number: 71}
  - {at: 4.609261s, client: 1, do: put-if-absent, key: k1, target: deposed, number: 20}
  - {at: 4.685921s, client: 1, do: command, number: 159, form: close-session, seed: 40331}
  - {at: 4.711118s, client: 5, do: put, key: k1, target: deposed, number: 88}
  - {at: 4.763764s, client: 7, do: get, key: k2, number: 99}
  - {at: 4.80501s, client: 8, do: get-at, key: k2, target: deposed, number: 107}
  - {at: 4.835726s, client: 1, do: command, number: 183, form: repeat, seed: 148208}
  - {at: 4.845167s, client: 6, do: put, key: k1, target: deposed, number: 1}
  - {at: 4.850744s, client: 1, do: command, number: 142, form: revoke, seed: 737696}
  - {at: 4.850744s, client: 1, do: command, number: 143, form: repeat, seed: 140181}
  - {at: 4.850744s, client: 1, do: command, number: 144, form: delete, seed: 301114}
  - {at: 4.850744s, client: 1, do: command, number: 145, form: keep-values, seed: 4149}
  - {at: 4.850744s, client: 1, do: command, number: 146, form: open-session, seed: 15632}
  - {at: 4.850744s, client: 1, do: command, number: 147, form: repeat, seed: 938061}
  - {at: 4.854874s, client: 1, do: command, number: 182, form: put, seed: 654199}
  - {at: 4.90252s, client: 3, do: put, key: k1, target: deposed, number: 59}
  - {at: 4.946419s, client: 1, do: command, number: 174, form: revoke, seed: 487986}
  - {at: 4.947199s, client: 1, do: put, key: k2, target: deposed, number: 83}
  - {at: 4.962519s, client: 7, do: put, key: k2, target: deposed, number: 34}
  - {at: 5.031449s, client: 2, do: put, key: k1, target: deposed, number: 39}
  - {at: 5.03772s, client: 2, do: put, key: k2, target: deposed, number: 62}
  - {at: 5.058221s, client: 6, do: put, key: k1, target: deposed, number: 112}
  - {at: 5.069424s, client: 1, do: command, number: 148, form: put, seed: 234103}
  - {at: 5.086518s, client: 4, do: txn, key: k2, target: deposed, number: 55}
  - {at: 5.106347s, client: 1, do: command, number: 160, form: txn, seed: 390952}
  - {at: 5.117342s, client: 2, do: put, key: k1, target: deposed, number: 120}
  - {at: 5.23876s, client: 8, do: put, key: k1, target: deposed, number: 36}
  - {at: 5.253996s, client: 1, do: command, number: 151, form: leases, seed: 363071}
  - {at: 5.253996s, client: 1, do: command, number: 152, form: compact, seed: 410047}
  - {at: 5.262329s, client: 1, do: command, number: 188, form: keep-values, seed: 922766}
  - {at: 5.262329s, client: 1, do: command, number: 189, form: close-session, seed: 331795}
  - {at: 5.262329s, client: 1, do: command, number: 190, form: list-and-swap, seed: 573860}
  - {at: 5.262329s, client: 1, do: command, number: 191, form: get, seed: 496333}
  - {at: 5.262329s, client: 1, do: command, number: 192, form: list-and-swap, seed: 284437}
  - {at: 5.262329s, client: 1, do: command, number: 193, form: keep-alive, seed: 736962}
  - {at: 5.379008s, client: 1, do: command, number: 194, form: invalid, seed: 103829}
  - {at: 5.379008s, client: 1, do: command, number: 195, form: invalid, seed: 684215}
  - {at: 5.379008s, client: 1, do: command, number: 196, form: invalid, seed: 228360}
  - {at: 5.379008s, client: 1, do: command, number: 197, form: invalid, seed: 73993}
  - {at: 5.379008s, client: 1, do: command, number: 198, form: invalid, seed: 197470}
  - {at: 5.379008s, client: 1, do: command, number: 199, form: invalid, seed: 172172}
  - {at: 5.379008s, client: 1, do: command, number: 200, form: invalid, seed: 213351}
  - {at: 5.379008s, client: 1, do: command, number: 201, form: invalid, seed: 796906}
  - {at: 5.379008s, client: 1, do: command, number: 202, form: invalid, seed: 164909}
  - {at: 5.379008s, client: 1, do: command, number: 203, form: invalid, seed: 42595}
  - {at: 5.379008s, client: 1, do: command, number: 204, form: invalid, seed: 84007}
  - {at: 5.379008s, client: 1, do: command, number: 205, form: invalid, seed: 689542}
  - {at: 5.379008s, client: 1, do: command, number: 206, form: invalid, seed: 846691}
  - {at: 5.379008s, client: 1, do: command, number: 207, form: invalid, seed: 955000}
  - {at: 5.379008s, client: 1, do: command, number: 208, form: invalid, seed: 233087}
  - {at: 5.379008s, client: 1, do: command, number: 209, form: invalid, seed: 755448}
  - {at: 5.379008s, client: 1, do: command, number: 210, form: invalid, seed: 136441}
  - {at: 5.379008s, client: 1, do: command, number: 211, form: invalid, seed: 321827}
  - {at: 5.379008s, client: 1, do: command, number: 212, form: invalid, seed: 214900}
  - {at: 5.379008s, client: 1, do: command, number: 213, form: invalid, seed: 892463}
  - {at: 5.379008s, client: 1, do: command, number: 214, form: invalid, seed: 269952}
  - {at: 5.379008s, client: 1, do: command, number: 215, form: invalid, seed: 791892}
  - {at: 5.379008s, client: 1, do: command, number: 216, form: invalid, seed: 699718}
  - {at: 5.379008s, client: 1, do: command, number: 217, form: invalid, seed: 244106}
  - {at: 5.385221s, client: 8, do: put, key: k2, target: deposed, number: 60}
  - {at: 5.390462s, client: 7, do: put, key: k1, target: deposed, number: 113}
  - {at: 5.49772s, client: 8, do: put, key: k1, target: deposed, number: 126}
  - {at: 5.507576s, client: 3, do: put, key: k2, target: deposed, number: 37}
  - {at: 5.62905s, client: 1, do: command, number: 172, form: revoke, seed: 861110}
  - {at: 5.62905s, client: 1, do: command, number: 173, form: delete, seed: 519791}
  - {at: 5.827314s, client: 7, do: put-if-absent, key: k2, target: deposed, number: 63}
  - {at: 5.843845s, client: 6, do: get-at, key: k1, target: deposed, number: 19}
  - {at: 5.951896s, client: 1, do: command, number: 140, form: get, seed: 189857}
  - {at: 6.029973s, client: 1, do: command, number: 141, form: leases, seed: 104595}
  - {at: 6.172151s, client: 1, do: command, number: 150, form: first-key, seed: 931051}
  - {at: 6.296009s, client: 1, do: command, number: 168, form: compact, seed: 954210}
  - {at: 6.491313s, client: 1, do: command, number: 169, form: first-key, seed: 197276}
  - {at: 6.507399s, client: 1, do: command, number: 156, form: compact, seed: 447037}
  - {at: 6.507399s, client: 1, do: command, number: 157, form: compact, seed: 960771}
  - {at: 6.7124s, client: 1, do: command, number: 170, form: txn, seed: 883815}
  - {at: 6.75546s, client: 5, do: put, key: k1, target: deposed, number: 114}
  - {at: 6.774059s, client: 1, do: command, number: 161, form: compact, seed: 231525}
  - {at: 6.774059s, client: 1, do: command, number: 162, form: keep-alive, seed: 963585}
  - {at: 6.774059s, client: 1, do: command, number: 163, form: keep-alive, seed: 262357}
  - {at: 6.774059s, client: 1, do: command, number: 164, form: keep-alive, seed: 421755}
  - {at: 6.774059s, client: 1, do: command, number: 165, form: compact, seed: 145581}
  - {at: 6.774059s, client: 1, do: command, number: 166, form: keep-values, seed: 463184}
  - {at: 6.776827s, client: 1, do: command, number: 171, form: delete, seed: 856377}
  - {at: 6.818958s, client: 1, do: backup, node: 5, number: 131}
  - {at: 6.818958s, client: 1, do: backup, node: 4, number: 132}
  - {at: 6.862614s, client: 7, do: txn, key: k2, target: deposed, number: 54}
  - {at: 7.010741s, client: 7, do: put, key: k2, target: deposed, number: 15}
  - {at: 7.076875s, client: 6, do: txn, key: k2, number: 49}
  - {at: 7.102986s, client: 3, do: txn, key: k2, target: deposed, number: 4}
  - {at: 7.193864s, client: 4, do: put, key: k2, target: deposed, number: 86}
  - {at: 7.220833s, client: 1, do: put, key: k2, target: deposed, number: 61}
  - {at: 7.228203s, client: 3, do: put, key: k1, target: deposed, number: 118}
  - {at: 7.256837s, client: 1, do: put, key: k2, target: deposed, number: 24}
  - {at: 7.266211s, client: 5, do: txn, key: k2, target: deposed, number: 46}
  - {at: 7.352465s, client: 6, do: put, key: k1, target: deposed, number: 32}
  - {at: 7.427767s, client: 2, do: put, key: k1, target: deposed, number: 56}
  - {at: 7.468114s, client: 3, do: put, key: k2, target: deposed, number: 23}
  - {at: 7.535894s, client: 6, do: get-at, key: k1, target: deposed, number: 123}
  - {at: 7.601976s, client: 5, do: put, key: k1, target: deposed, number: 100}
  - {at: 7.724283s, client: 4, do: get-at, key: k2, target: deposed, number: 77}
  - {at: 7.837819s, client: 4, do: put-if-absent, key: k2, number: 64, keyed: true}
  - {at: 7.845817s, client: 2, do: again, number: 128}
  - {at: 8.273866s, client: 1, do: backup, node: 2, number: 130}
  - {at: 8.782709s, client: 2, do: txn, key: k1, target: deposed, number: 76}
  - {at: 8.793876s, client: 8, do: put-if-present, key: k1, target: deposed, number: 122}
  - {at: 8.805879s, client: 1, do: get-at, key: k1, target: deposed, number: 89}
  - {at: 8.840486s, client: 7, do: put, key: k1, target: deposed, number: 58}
  - {at: 8.88372s, client: 7, do: get, key: k2, number: 96}
  - {at: 8.886577s, client: 8, do: txn, key: k1, target: deposed, number: 2}
  - {at: 8.888452s, client: 3, do: put, key: k2, target: deposed, number: 25}
  - {at: 8.916437s, client: 3, do: put, key: k2, target: deposed, number: 5}
  - {at: 8.934513s, client: 8, do: put, key: k2, target: deposed, number: 74}
  - {at: 8.955344s, client: 6, do: put, key: k1, target: deposed, number: 65}
  - {at: 9.018873s, client: 1, do: put, key: k1, target: deposed, number: 27}
  - {at: 9.065137s, client: 6, do: txn, key: k1, target: deposed, number: 103}
  - {at: 9.075015s, client: 2, do: put, key: k2, target: deposed, number: 78}
  - {at: 9.076987s, client: 7, do: txn, key: k2, target: deposed, number: 101}
  - {at: 10.774781s, client: 3, do: put, key: k1, target: deposed, number: 70}
  - {at: 10.799426s, client: 4, do: put, key: k1, target: deposed, number: 73}
  - {at: 10.836998s, client: 5, do: txn, key: k2, target: deposed, number: 7}
  - {at: 10.856511s, client: 4, do: get-at, key: k2, target: leader, number: 40}
  - {at: 10.85743s, client: 6, do: put, key: k2, target: deposed, number: 94}
  - {at: 10.949093s, client: 8, do: put, key: k1, target: deposed, number: 82}
  - {at: 10.967683s, client: 8, do: put, key: k2, target: deposed, number: 80}
  - {at: 10.977709s, client: 4, do: put, key: k2, target: deposed, number: 119}
  - {at: 11.031488s, client: 1, do: txn, key: k1, target: deposed, number: 87}
  - {at: 11.065257s, client: 6, do: put, key: k1, target: deposed, number: 69}
  - {at: 11.072949s, client: 1, do: put, key: k2, target: deposed, number: 47}
  - {at: 11.085377s, client: 3, do: put, key: k2, target: deposed, number: 67}
  - {at: 11.089002s, client: 5, do: put, key: k1, target: deposed, number: 41}
  - {at: 11.095764s, client: 5, do: put, key: k1, target: deposed, number: 30}
  - {at: 12.505808s, client: 1, do: put, key: k1, target: deposed, number: 91}
  - {at: 12.506515s, client: 8, do: txn, key: k2, target: deposed, number: 44}
  - {at: 12.519226s, client: 5, do: put, key: k2, target: deposed, number: 22}
  - {at: 12.528468s, client: 7, do: put, key: k2, target: deposed, number: 8}
  - {at: 12.603062s, client: 1, do: txn, key: k1, target: deposed, number: 109}
  - {at: 12.642335s, client: 1, do: put, key: k1, target: deposed, number: 104}
  - {at: 12.676572s, client: 4, do: put, key: k2, target: deposed, number: 26}
  - {at: 12.695446s, client: 8, do: put, key: k1, target: deposed, number: 13}
  - {at: 12.7349s, client: 7, do: txn, key: k1, target: deposed, number: 11}
  - {at: 12.747791s, client: 1, do: put, key: k1, target: deposed, number: 92}
  - {at: 12.776318s, client: 7, do: txn, key: k2, target: deposed, number: 52}
  - {at: 12.7776s, client: 5, do: txn, key: k1, target: deposed, number: 18}
  - {at: 12.781365s, client: 1, do: txn, key: k2, target: deposed, number: 29}
  - {at: 12.78919s, client: 7, do: put-if-absent, key: k2, target: deposed, number: 111}
  - {at: 12.793134s, client: 7, do: txn, key: k1, target: deposed, number: 31}
  - {at: 12.79847s, client: 4, do: put, key: k1, target: deposed, number: 3}
  - {at: 12.808877s, client: 7, do: get-at, key: k1, target: deposed, number: 16}
  - {at: 12.854987s, client: 8, do: put-if-absent, key: k1, target: deposed, number: 51}
  - {at: 12.88584s, client: 5, do: txn, key: k1, target: deposed, number: 102}
  - {at: 12.940958s, client: 8, do: txn, key: k2, target: deposed, number: 14}
  - {at: 12.975739s, client: 8, do: put, key: k1, target: deposed, number: 106}
  - {at: 12.995203s, client: 5, do: put, key: k2, target: deposed, number: 79}
  - {at: 13.064433s, client: 4, do: put, key: k1, target: deposed, number: 57}
  - {at: 13.173461s, client: 4, do: put, key: k2, target: deposed, number: 108}
  - {at: 13.200054s, client: 3, do: txn, key: k1, target: deposed, number: 10}
  - {at: 5.066489s, client: 8, do: put, key: k1, number: 218}
  - {at: 5.308634s, client: 7, do: put, key: k1, number: 219}
  - {at: 6.235002s, client: 8, do: put, key: k1, number: 220}
  - {at: 6.166176s, client: 3, do: put, key: k1, number: 221}
