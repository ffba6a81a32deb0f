# A late heartbeat makes the leader think that both followers need a snapshot, and its disk hangs.
# It found no voter for a transfer, and did not step down either.
version: 1
seed: 205553058
profile: standard
nodes: 3
safety: 11s
liveness: 30.44945s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 2
  request_ticks: 100
  entry_commands: 3
  appends_inflight: 1
  read_retry_ticks: 2
  maintain_steps: 4
  snapshot_entries: 100
  tail_entries: 0
  segment_bytes: 65536
  sessions_max: 3
  history_time: 2s
  request_keys: 3
  request_key_time: 3s
  rebuild_deletes: 4
  watch_retained_bytes: 300
  knobs:
    lease_end_keys: 4
    request_keys_expired: 1
    snapshot_chunk_bytes: 290
    txn_compare_keys: 4
    txn_read_bytes: 256
    branch_children: 6
    shared_bytes: 8
    commit_trim_writes: 1
    floor_bytes: 1
    key_versions: 2
    defrag_gain_bytes: 222
    defrag_stable_calls: 1
    lease_part_keys: 3
    lease_page_keys: 4
    delete_batch_keys: 1
    entry_work: 31250
    disk_low_history_bytes: 83
    encode_buffer_bytes: 1
    snapshot_bytes: 17472
    tail_entries: 20
    tail_bytes: 32143
    turn_work: 20
    received_bytes: 3269
    heavy_load_writes: 2
    forward_packet_bytes: 174
    hub_step_changes: 5
    hub_step_watchers: 1
    etcd_stream_keys: 1
    etcd_stream_bytes: 104
    etcd_unreserved_keys: 3
    etcd_txn_keys: 8
    etcd_compared_keys: 8
    etcd_renewals: 2
    etcd_fragment_bytes: 93
    etcd_lock_seconds: 2
    frame_bytes: 16
    log_write_bytes: 83
    log_read_bytes: 351
    log_span_bytes: 124
    snapshot_sync_bytes: 8078
network:
  latency_min: 50us
  latency_max: 5ms
  duplicate_ppm: 1000
  ordered: true
disk:
  sync_min: 100us
  sync_max: 2ms
clients:
  count: 5
  pipeline: 2
  sessions: false
  attempt: 500ms
  deadline: 3s
  padding: 1000
  watchers: 3
  controllers: 4
  etcd_watchers: 2
bulk:
  keys: 20
  value_bytes: 1000
  large_every: 5
  rounds: 25
etcd:
  reads: true
  writes: true
  txns: true
  locks: true
  admin: true
  pause: 1s
  stall_ppm: 20000
silence: true
faults:
  - {at: 0s, for: 11s, do: cancel, ppm: 125000}
  - {at: 325.577ms, for: 1.148396s, do: starve, node: "1", ppm: 200000, period: 5s}
  - {at: 1.140724s, for: 620.774ms, do: replay, ppm: 20000}
  - {at: 1.37062s, for: 18.628ms, do: storm, node: leader, period: 1.623527s}
  - {at: 1.891817s, for: 3.567685s, do: isolate, node: follower}
  - {at: 3.483051s, for: 1.835405s, do: client-cut, node: leader}
  - {at: 4.211036s, for: 417.855ms, do: isolate, node: any}
  - {at: 4.360778s, for: 5.074644s, do: short-write, node: leader, nth: 1}
  - {at: 4.403347s, for: 6.060558s, do: short-write, node: follower, nth: 1}
  - {at: 5.709793s, for: 1.414176s, do: isolate, node: leader}
  - {at: 6.239129s, for: 5.224397s, do: narrow, node: leader, rate: 50000}
  - {at: 7.714856s, for: 752.411ms, do: busy, node: "2"}
  - {at: 8.374253s, for: 1.286535s, do: one-way, node: leader}
  - {at: 9.532357s, do: disk-hang, node: leader, stays: true}
operations:
  - {at: 365.411ms, client: 1, do: delete, key: k1, number: 35}
  - {at: 1.018136s, client: 5, do: put-if-present, key: k1, number: 76}
  - {at: 1.02505s, client: 1, do: pages, node: 2, number: 67}
  - {at: 1.066424s, client: 5, do: put, key: k1, number: 28}
  - {at: 1.130673s, client: 5, do: put, key: k1, number: 48}
  - {at: 1.131609s, client: 2, do: put, key: k1, number: 87}
  - {at: 1.212843s, client: 1, do: get, key: k1, number: 11}
  - {at: 1.21668s, client: 2, do: put, key: k1, number: 15}
  - {at: 1.234064s, client: 2, do: put, key: k1, number: 26}
  - {at: 1.261288s, client: 3, do: txn, key: k1, number: 84}
  - {at: 1.27072s, client: 4, do: put, key: k1, number: 40}
  - {at: 1.329325s, client: 2, do: past, number: 61}
  - {at: 1.340154s, client: 1, do: past, number: 47}
  - {at: 1.398945s, client: 1, do: get, key: k1, number: 33}
  - {at: 1.519258s, client: 2, do: clear, key: k1, number: 77}
  - {at: 1.529727s, client: 4, do: past, number: 1}
  - {at: 1.562413s, client: 1, do: put, key: k1, number: 42}
  - {at: 1.571499s, client: 5, do: put, key: k1, number: 95}
  - {at: 1.577334s, client: 3, do: put-if-present, key: k1, number: 90}
  - {at: 1.580364s, client: 5, do: delete, key: k1, number: 81}
  - {at: 1.594942s, client: 1, do: put, key: k1, number: 18}
  - {at: 1.596934s, client: 5, do: past, number: 92}
  - {at: 1.631282s, client: 4, do: put-if-present, key: k1, number: 83}
  - {at: 1.636617s, client: 2, do: put, key: k1, number: 79}
  - {at: 1.649529s, client: 1, do: past, number: 19}
  - {at: 1.69383s, client: 2, do: delete, key: k1, number: 23}
  - {at: 1.726531s, client: 1, do: delete, key: k1, number: 9}
  - {at: 1.736554s, client: 4, do: list, key: k1, number: 99}
  - {at: 1.737871s, client: 1, do: txn, key: k1, number: 8}
  - {at: 1.746218s, client: 2, do: put, key: k1, number: 85}
  - {at: 1.757591s, client: 4, do: put, key: k1, number: 62}
  - {at: 1.767623s, client: 5, do: put, key: k1, number: 6}
  - {at: 1.784648s, client: 2, do: txn, key: k1, number: 36}
  - {at: 1.785942s, client: 2, do: txn, key: k1, number: 82}
  - {at: 1.799614s, client: 3, do: put, key: k1, number: 50}
  - {at: 1.823013s, client: 1, do: put, key: k1, number: 58}
  - {at: 1.842016s, client: 4, do: put, key: k1, number: 94}
  - {at: 1.903641s, client: 2, do: put, key: k1, number: 5}
  - {at: 1.905788s, client: 5, do: put, key: k1, number: 80}
  - {at: 1.915348s, client: 2, do: transfer, node: 2, number: 103}
  - {at: 1.951283s, client: 4, do: txn, key: k1, number: 49}
  - {at: 1.966407s, client: 5, do: put, key: k1, number: 70}
  - {at: 2.042885s, client: 5, do: put, key: k1, number: 68}
  - {at: 2.216256s, client: 4, do: put, key: k1, number: 14}
  - {at: 2.377269s, client: 4, do: delete, key: k1, number: 73}
  - {at: 2.377421s, client: 2, do: put, key: k1, number: 65}
  - {at: 2.394003s, client: 5, do: list, key: k1, number: 54}
  - {at: 2.425314s, client: 4, do: past, number: 27}
  - {at: 2.429168s, client: 5, do: get, key: k1, number: 20}
  - {at: 2.448052s, client: 3, do: put, key: k1, number: 91}
  - {at: 2.539099s, client: 3, do: get, key: k1, number: 74}
  - {at: 2.57847s, client: 1, do: pages, node: 1, number: 39}
  - {at: 2.6284s, client: 4, do: put-if-present, key: k1, number: 29}
  - {at: 2.738117s, client: 4, do: put, key: k1, number: 43}
  - {at: 2.789937s, client: 3, do: clear, key: k1, number: 22}
  - {at: 2.791671s, client: 4, do: put, key: k1, number: 53}
  - {at: 2.800653s, client: 2, do: txn, key: k1, number: 30}
  - {at: 3.140623s, client: 2, do: delete, key: k1, number: 97}
  - {at: 3.302141s, client: 5, do: transfer, number: 104}
  - {at: 3.350339s, client: 1, do: put, key: k1, number: 24}
  - {at: 3.369561s, client: 3, do: past, number: 45}
  - {at: 3.405539s, client: 3, do: txn, key: k1, number: 59}
  - {at: 3.485699s, client: 1, do: put, key: k1, number: 63}
  - {at: 3.536362s, client: 1, do: put, key: k1, number: 69}
  - {at: 3.576245s, client: 3, do: delete, key: k1, number: 89}
  - {at: 6.525975s, client: 1, do: put, key: k1, number: 64}
  - {at: 6.544087s, client: 4, do: put, key: k1, number: 56}
  - {at: 6.585775s, client: 1, do: delete-swap, key: k1, number: 72}
  - {at: 6.721953s, client: 1, do: put, key: k1, number: 38}
  - {at: 6.723033s, client: 5, do: txn, key: k1, number: 78}
  - {at: 6.801234s, client: 4, do: put-if-present, key: k1, number: 57}
  - {at: 6.823056s, client: 3, do: put, key: k1, number: 25}
  - {at: 7.49782s, client: 1, do: put-if-present, key: k1, number: 4}
  - {at: 7.599224s, client: 2, do: delete, key: k1, number: 41}
  - {at: 7.70236s, client: 4, do: delete, key: k1, number: 13}
  - {at: 7.958221s, client: 1, do: get, key: k1, number: 51}
  - {at: 8.288201s, client: 1, do: put, key: k1, number: 10}
  - {at: 8.37022s, client: 3, do: put, key: k1, number: 98}
  - {at: 8.444107s, client: 1, do: put, key: k1, target: deposed, number: 101}
  - {at: 8.572306s, client: 4, do: put, key: k1, target: deposed, number: 102}
  - {at: 8.867115s, client: 2, do: put-if-present, key: k1, number: 96}
  - {at: 8.87397s, client: 1, do: put, key: k1, number: 60}
  - {at: 9.003961s, client: 1, do: put, key: k1, number: 16}
  - {at: 9.035562s, client: 2, do: put, key: k1, number: 37}
  - {at: 9.106979s, client: 1, do: put-if-present, key: k1, number: 34}
  - {at: 9.118745s, client: 4, do: delete, key: k1, number: 31}
  - {at: 9.160265s, client: 2, do: put, key: k1, number: 21}
  - {at: 9.319895s, client: 4, do: past, number: 86}
  - {at: 9.555252s, client: 1, do: past, number: 55}
  - {at: 9.808677s, client: 3, do: put, key: k1, number: 52}
  - {at: 10.629023s, client: 4, do: get, key: k1, number: 44}
