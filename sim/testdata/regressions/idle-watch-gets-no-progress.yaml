# With the bug idle-watch-gets-no-progress of sim/bugs (an idle watch gets no periodic progress notification)
# this run fails the check "watch".
version: 1
seed: 8
profile: etcd
nodes: 3
safety: 13s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 100
  inflight: 2
  apply_bytes: 1
  read_retry_ticks: 2
  maintain_steps: 4
  snapshot_entries: 5
  snapshot_bytes: 5000
  tail_entries: 4
  segment_bytes: 4096
  sessions_max: 3
  lease_reads: true
  founding_version: 4
  memory_bytes: 40000
  rebuild_deletes: 4
  watch_batch_bytes: 300
  watch_retained_bytes: 300
  knobs:
    lease_end_keys: 4
    history_segments: 1
    snapshot_chunk_bytes: 781
    txn_read_bytes: 883
    leaf_keys: 4
    branch_children: 6
    free_block_cells: 4
    shared_bytes: 2
    commit_trim_writes: 1
    catch_up_keys: 3
    floor_bytes: 1
    key_versions: 3
    defrag_gain_bytes: 20
    defrag_stable_calls: 1
    lease_part_keys: 2
    lease_page_keys: 1
    preview_leases: 1
    delete_batch_keys: 1
    entry_ranges: 1
    disk_low_history_bytes: 24
    ready_lag_entries: 7
    encode_buffer_bytes: 218
    snapshot_entries: 37
    snapshot_bytes: 32422
    tail_entries: 16
    tail_bytes: 7465
    step_events: 8
    turn_work: 985
    received_bytes: 3950
    probe_bytes: 291
    forward_calls: 8
    forward_bytes: 875
    accepted_calls: 13
    hub_step_watchers: 1
    hub_retain_watchers: 1
    etcd_stream_keys: 4
    etcd_stream_bytes: 4
    etcd_unreserved_keys: 1
    etcd_txn_keys: 16
    etcd_renewals: 1
    etcd_fragment_bytes: 2
    etcd_lock_seconds: 2
    log_write_bytes: 695
    log_read_bytes: 60
    log_span_bytes: 2
  knobs_differ: true
network:
  latency_min: 50us
  latency_max: 5ms
  loss_ppm: 1000
  duplicate_ppm: 1000
  ordered: true
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 3
  pipeline: 8
  sessions: false
  attempt: 2s
  deadline: 3s
  forward: true
  doubling: true
  watchers: 3
  controllers: 4
  etcd_watchers: 1
etcd:
  reads: true
  writes: true
  txns: true
  slow_reads: true
  locks: true
  admin: true
  pause: 4s
  stall_ppm: 100000
  refusal_ppm: 100000
silence: true
faults:
  - {at: 0s, for: 13s, do: late, ppm: 250000, latency: 30ms}
  - {at: 0s, for: 13s, do: cancel, ppm: 125000}
  - {at: 3.020187s, for: 607.277ms, do: isolate, node: follower}
  - {at: 3.827464s, when: saves-snapshot, for: 200ms, do: disk-full, node: itself, nth: 4}
  - {at: 4.708368s, for: 963.146ms, do: deaf, node: follower}
  - {at: 5.671514s, when: sends-snapshot, for: 200ms, do: disk-full, node: other, nth: 5}
  - {at: 5.871514s, when: sends-snapshot, for: 200ms, do: disk-full, node: other, nth: 5}
  - {at: 6.071514s, when: sends-snapshot, for: 200ms, do: disk-full, node: other, nth: 4}
  - {at: 6.671514s, when: sends-snapshot, for: 200ms, do: disk-full, node: other, nth: 1}
  - {at: 6.907246s, for: 627.681ms, do: isolate, node: follower}
  - {at: 7.934927s, when: saves-snapshot, for: 200ms, do: disk-full, node: itself, nth: 11}
  - {at: 8.134927s, when: saves-snapshot, for: 200ms, do: disk-full, node: itself, nth: 11}
  - {at: 8.334927s, when: saves-snapshot, for: 200ms, do: disk-full, node: itself, nth: 4}
  - {at: 8.534927s, when: saves-snapshot, for: 200ms, do: disk-full, node: itself, nth: 7}
  - {at: 8.622472s, for: 760.317ms, do: disk-slow, node: follower, latency: 249.036ms}
  - {at: 10.16979s, for: 1.675987s, do: disk-slow, node: follower, latency: 325.449ms}
  - {at: 12.075903s, do: disk-hang, node: leader, stays: true}
  - {at: 12.079983s, for: 920.017ms, do: lose, message: MsgAppResp, ppm: 1000000}
operations:
  - {at: 1.306917s, client: 1, do: put, key: k1, target: deposed, number: 85}
  - {at: 1.308313s, client: 1, do: put, key: k1, target: deposed, number: 15}
  - {at: 1.397138s, client: 1, do: put, key: k2, target: deposed, number: 17}
  - {at: 1.425903s, client: 3, do: put, key: k1, target: deposed, number: 72}
  - {at: 1.508035s, client: 3, do: put, key: k1, target: deposed, number: 102}
  - {at: 1.563861s, client: 3, do: put-if-present, key: k2, target: deposed, number: 37}
  - {at: 1.694971s, client: 1, do: put, key: k1, target: deposed, number: 110}
  - {at: 1.762342s, client: 2, do: put, key: k2, target: deposed, number: 7}
  - {at: 1.834958s, client: 2, do: put, key: k2, target: deposed, number: 104}
  - {at: 1.87092s, client: 3, do: put-if-present, key: k2, target: deposed, number: 6}
  - {at: 1.925562s, client: 1, do: put, key: k1, target: deposed, number: 75}
  - {at: 3.022511s, client: 2, do: put-if-present, key: k2, target: deposed, number: 101}
  - {at: 3.047468s, client: 2, do: get-at, key: k1, target: leader, number: 41}
  - {at: 3.121769s, client: 1, do: swap, key: k1, target: leader, number: 94}
  - {at: 3.15829s, client: 3, do: swap, key: k2, target: deposed, number: 61}
  - {at: 3.161281s, client: 2, do: swap, key: k2, number: 103}
  - {at: 3.196278s, client: 1, do: put, key: k2, target: deposed, number: 55}
  - {at: 3.198719s, client: 2, do: put, key: k1, target: deposed, number: 33}
  - {at: 3.277674s, client: 3, do: put, key: k2, target: deposed, number: 68}
  - {at: 3.375557s, client: 1, do: put, key: k2, target: deposed, number: 96}
  - {at: 3.393251s, client: 1, do: swap, key: k2, target: deposed, number: 29}
  - {at: 3.475004s, client: 3, do: swap, key: k1, target: deposed, number: 9}
  - {at: 3.520838s, client: 3, do: swap, key: k2, target: deposed, number: 63}
  - {at: 3.522877s, client: 2, do: get-at, key: k1, target: deposed, number: 116}
  - {at: 3.558966s, client: 2, do: put, key: k2, target: deposed, number: 70}
  - {at: 3.625103s, client: 3, do: put, key: k1, target: deposed, number: 24}
  - {at: 4.743358s, client: 1, do: put, key: k2, target: deposed, number: 78}
  - {at: 4.865486s, client: 1, do: put, key: k2, target: deposed, number: 4}
  - {at: 4.939095s, client: 3, do: swap, key: k2, target: leader, number: 47}
  - {at: 5.001418s, client: 1, do: put, key: k1, target: deposed, number: 98}
  - {at: 5.01936s, client: 1, do: list, key: k2, number: 48}
  - {at: 5.118515s, client: 3, do: put, key: k2, target: deposed, number: 97}
  - {at: 5.138671s, client: 1, do: put, key: k1, target: deposed, number: 38}
  - {at: 5.166237s, client: 1, do: put, key: k2, target: deposed, number: 50}
  - {at: 5.171621s, client: 1, do: put, key: k2, target: deposed, number: 88}
  - {at: 5.198494s, client: 1, do: put, key: k2, target: deposed, number: 31}
  - {at: 5.242314s, client: 3, do: put, key: k1, target: deposed, number: 42}
  - {at: 5.293997s, client: 2, do: swap, key: k1, target: deposed, number: 12}
  - {at: 5.316653s, client: 1, do: put, key: k1, target: deposed, number: 52}
  - {at: 5.388568s, client: 2, do: swap, key: k1, target: deposed, number: 112}
  - {at: 5.401936s, client: 1, do: put, key: k1, target: deposed, number: 35}
  - {at: 5.440068s, client: 1, do: put, key: k2, target: deposed, number: 2}
  - {at: 5.461141s, client: 1, do: swap, key: k1, target: deposed, number: 82}
  - {at: 5.476754s, client: 1, do: put, key: k1, target: deposed, number: 34}
  - {at: 5.504231s, client: 1, do: swap, key: k2, target: deposed, number: 13}
  - {at: 5.508929s, client: 2, do: swap, key: k2, target: deposed, number: 60}
  - {at: 5.519284s, client: 2, do: put, key: k2, target: deposed, number: 108}
  - {at: 5.604905s, client: 2, do: swap, key: k1, target: leader, number: 26}
  - {at: 5.616104s, client: 2, do: put, key: k1, target: deposed, number: 44}
  - {at: 5.652919s, client: 3, do: put, key: k2, target: deposed, number: 32}
  - {at: 5.671332s, client: 1, do: swap, key: k1, number: 62}
  - {at: 6.938626s, client: 1, do: put, key: k1, target: deposed, number: 64}
  - {at: 6.955503s, client: 2, do: swap, key: k1, target: deposed, number: 89}
  - {at: 6.963997s, client: 2, do: put, key: k2, target: deposed, number: 28}
  - {at: 7.039753s, client: 2, do: put, key: k2, target: deposed, number: 58}
  - {at: 7.079058s, client: 3, do: put-if-absent, key: k1, target: deposed, number: 95}
  - {at: 7.081879s, client: 3, do: put, key: k1, target: deposed, number: 20}
  - {at: 7.143868s, client: 2, do: swap, key: k2, number: 51, keyed: true}
  - {at: 7.198157s, client: 3, do: swap, key: k2, target: deposed, number: 46}
  - {at: 7.223417s, client: 2, do: put, key: k2, target: deposed, number: 45}
  - {at: 7.229372s, client: 2, do: put-if-present, key: k1, target: deposed, number: 53}
  - {at: 7.232311s, client: 2, do: put, key: k1, target: deposed, number: 91}
  - {at: 7.248863s, client: 1, do: put, key: k1, target: deposed, number: 27}
  - {at: 7.262368s, client: 3, do: swap, key: k1, target: deposed, number: 92}
  - {at: 7.276691s, client: 2, do: put, key: k1, target: leader, number: 74}
  - {at: 7.28562s, client: 1, do: put, key: k1, target: deposed, number: 99}
  - {at: 7.289483s, client: 2, do: swap, key: k2, target: deposed, number: 56}
  - {at: 7.299885s, client: 3, do: put, key: k1, target: deposed, number: 30}
  - {at: 7.41775s, client: 3, do: put, key: k1, target: deposed, number: 36}
  - {at: 7.499784s, client: 1, do: put, key: k2, target: deposed, number: 114}
  - {at: 8.733302s, client: 1, do: put, key: k1, target: deposed, number: 23}
  - {at: 8.742093s, client: 2, do: put, key: k1, target: deposed, number: 69}
  - {at: 8.748043s, client: 1, do: get-at, key: k2, target: leader, number: 86}
  - {at: 8.774943s, client: 2, do: swap, key: k1, target: deposed, number: 115}
  - {at: 8.838377s, client: 2, do: get-at, key: k1, target: deposed, number: 76}
  - {at: 8.845714s, client: 3, do: put, key: k2, target: deposed, number: 100}
  - {at: 8.866459s, client: 2, do: put, key: k2, target: deposed, number: 79}
  - {at: 9.059742s, client: 3, do: delete-swap, key: k2, target: deposed, number: 49}
  - {at: 9.083541s, client: 1, do: put-if-present, key: k2, target: deposed, number: 8}
  - {at: 9.086694s, client: 3, do: put, key: k2, target: deposed, number: 67}
  - {at: 9.111269s, client: 3, do: swap, key: k1, target: deposed, number: 21}
  - {at: 9.205161s, client: 3, do: put, key: k2, number: 83, keyed: true}
  - {at: 9.244678s, client: 1, do: swap, key: k1, target: deposed, number: 57}
  - {at: 10.267193s, client: 3, do: put, key: k2, target: deposed, number: 22}
  - {at: 10.371099s, client: 1, do: put-if-present, key: k1, target: deposed, number: 40}
  - {at: 10.511896s, client: 2, do: swap, key: k2, target: deposed, number: 87}
  - {at: 10.673323s, client: 3, do: swap, key: k1, target: deposed, number: 93}
  - {at: 10.716806s, client: 1, do: delete-swap, key: k1, target: deposed, number: 14}
  - {at: 10.749365s, client: 1, do: put, key: k1, target: deposed, number: 90}
  - {at: 10.784576s, client: 1, do: put, key: k1, target: deposed, number: 117}
  - {at: 10.79145s, client: 2, do: put, key: k2, target: deposed, number: 71}
  - {at: 10.825147s, client: 1, do: put, key: k1, target: deposed, number: 3}
  - {at: 10.893332s, client: 3, do: put-if-absent, key: k1, target: deposed, number: 1}
  - {at: 10.990345s, client: 2, do: put, key: k2, target: deposed, number: 81}
  - {at: 11.044096s, client: 2, do: delete, key: k2, target: deposed, number: 66}
  - {at: 11.045558s, client: 1, do: swap, key: k1, target: deposed, number: 11}
  - {at: 11.178847s, client: 3, do: swap, key: k2, target: deposed, number: 25}
  - {at: 11.189008s, client: 1, do: put, key: k2, target: deposed, number: 105}
  - {at: 11.207563s, client: 2, do: put, key: k2, target: deposed, number: 77}
  - {at: 11.212052s, client: 3, do: put, key: k2, target: deposed, number: 10}
  - {at: 11.53033s, client: 1, do: put, key: k2, number: 5, keyed: true}
  - {at: 11.592591s, client: 3, do: swap, key: k1, target: deposed, number: 106}
  - {at: 11.635475s, client: 2, do: put, key: k2, target: deposed, number: 54}
  - {at: 11.735617s, client: 3, do: put, key: k1, target: deposed, number: 19}
  - {at: 11.808236s, client: 3, do: delete-swap, key: k1, target: deposed, number: 107}
  - {at: 11.834628s, client: 3, do: put, key: k2, target: deposed, number: 43}
  - {at: 11.863986s, client: 2, do: swap, key: k2, target: deposed, number: 39}
  - {at: 11.932167s, client: 3, do: put, key: k1, target: deposed, number: 73}
  - {at: 11.95403s, client: 2, do: put, key: k2, number: 80, keyed: true}
  - {at: 11.956179s, client: 2, do: again, number: 118}
  - {at: 11.992006s, client: 3, do: put, key: k2, target: leader, number: 18}
  - {at: 12.007965s, client: 3, do: swap, key: k1, target: deposed, number: 113}
  - {at: 12.037282s, client: 1, do: put, key: k1, number: 109}
  - {at: 12.063483s, client: 2, do: put, key: k2, target: deposed, number: 16}
  - {at: 12.065761s, client: 2, do: get-at, key: k1, target: deposed, number: 84}
  - {at: 12.111302s, client: 3, do: put, key: k2, target: deposed, number: 59}
  - {at: 12.200119s, client: 3, do: put, key: k1, target: deposed, number: 65}
  - {at: 12.200544s, client: 1, do: put, key: k1, target: deposed, number: 111}
