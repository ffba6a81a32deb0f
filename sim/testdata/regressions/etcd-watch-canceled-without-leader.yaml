# With the bug etcd-watch-canceled-without-leader of sim/bugs (a node without a leader cancels a watch of etcd permanently, instead of ending the stream so that it resumes)
# this run fails the check "watch".
version: 1
seed: 41
profile: etcd
nodes: 3
spares: 1
safety: 10s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  entry_commands: 1
  message_bytes: 1
  inflight: 1
  apply_bytes: 300
  appends_inflight: 1
  pending: 2
  uncommitted_bytes: 5000
  maintain_steps: 4
  snapshot_entries: 5
  tail_entries: 1
  segment_bytes: 1024
  request_keys: 3
  founding_version: 4
  history_spare_bytes: 1073741824
  memory_bytes: 4000
  knobs:
    lease_end_keys: 1
    request_keys_expired: 2
    leaf_keys: 4
    branch_children: 7
    floor_bytes: 410
    key_versions: 1
    defrag_gain_bytes: 6
    defrag_shrink_factor: 1
    preview_leases: 1
    entry_work: 1024
    entry_ranges: 1
    ready_lag_entries: 8
    encode_buffer_bytes: 5
    tail_bytes: 54060
    step_events: 2
    received_bytes: 2358
    probe_bytes: 64
    etcd_stream_keys: 2
    etcd_unreserved_keys: 2
    etcd_txn_keys: 16
    etcd_compared_keys: 15
    etcd_fragment_bytes: 30
    etcd_lock_seconds: 2
    log_write_bytes: 1
  knobs_differ: true
network:
  latency_min: 50us
  latency_max: 5ms
  loss_ppm: 1000
  reorder_ppm: 10000
  reorder_max: 5ms
disk:
  sync_min: 100us
  sync_max: 10ms
clients:
  count: 5
  pipeline: 4
  sessions: true
  attempt: 2s
  deadline: 3s
  forward: true
  doubling: true
  controllers: 4
  etcd_watchers: 2
etcd:
  slow_reads: true
  locks: true
  admin: true
  pause: 4s
  stall_ppm: 20000
silence: true
faults:
  - {at: 0s, for: 10s, do: cancel, ppm: 125000}
  - {at: 8.618617s, do: disk-hang, node: leader, stays: true}
operations:
  - {at: 1.464401s, client: 1, do: txn, key: k1, number: 22}
  - {at: 1.626719s, client: 5, do: get, key: k1, number: 70}
  - {at: 1.634585s, client: 4, do: put, key: k1, target: deposed, number: 83}
  - {at: 1.647862s, client: 1, do: put, key: k1, target: leader, number: 55}
  - {at: 1.709874s, client: 4, do: put-if-absent, key: k1, target: deposed, number: 15}
  - {at: 1.746851s, client: 1, do: txn, key: k1, target: deposed, number: 60}
  - {at: 1.777488s, client: 2, do: txn, key: k1, target: deposed, number: 54}
  - {at: 1.784866s, client: 2, do: put, key: k1, target: deposed, number: 1}
  - {at: 1.793266s, client: 4, do: put, key: k1, target: deposed, number: 39}
  - {at: 1.846006s, client: 1, do: put, key: k1, target: deposed, number: 33}
  - {at: 1.867575s, client: 2, do: put, key: k1, target: deposed, number: 9}
  - {at: 1.881903s, client: 2, do: txn, key: k1, target: leader, number: 48}
  - {at: 1.987843s, client: 1, do: get-at, key: k1, node: 3, number: 46}
  - {at: 2.019064s, client: 2, do: put, key: k1, target: leader, number: 2}
  - {at: 2.028649s, client: 3, do: put, key: k1, target: deposed, number: 21}
  - {at: 2.081613s, client: 4, do: put, key: k1, target: deposed, number: 88}
  - {at: 2.134429s, client: 2, do: txn, key: k1, target: deposed, number: 80}
  - {at: 2.176206s, client: 5, do: delete, key: k1, target: deposed, number: 41}
  - {at: 2.309006s, client: 3, do: put, key: k1, target: deposed, number: 5}
  - {at: 3.079919s, client: 2, do: put, key: k1, target: deposed, number: 34}
  - {at: 3.110903s, client: 3, do: delete, key: k1, target: deposed, number: 86}
  - {at: 3.13218s, client: 3, do: put-if-absent, key: k1, target: deposed, number: 14}
  - {at: 3.156686s, client: 2, do: put, key: k1, target: deposed, number: 31}
  - {at: 3.191256s, client: 4, do: put, key: k1, target: deposed, number: 59}
  - {at: 3.309243s, client: 1, do: put, key: k1, target: deposed, number: 28}
  - {at: 3.422357s, client: 2, do: put, key: k1, target: deposed, number: 62}
  - {at: 3.553589s, client: 3, do: txn, key: k1, target: deposed, number: 32}
  - {at: 3.562655s, client: 3, do: put, key: k1, target: deposed, number: 51}
  - {at: 3.870753s, client: 5, do: txn, key: k1, target: deposed, number: 76}
  - {at: 3.902306s, client: 2, do: put, key: k1, target: deposed, number: 45}
  - {at: 3.91782s, client: 4, do: txn, key: k1, target: deposed, number: 73}
  - {at: 3.947438s, client: 3, do: put, key: k1, target: deposed, number: 72}
  - {at: 3.972133s, client: 3, do: put, key: k1, target: leader, number: 38}
  - {at: 4.011899s, client: 4, do: put, key: k1, target: deposed, number: 36}
  - {at: 4.165822s, client: 3, do: put, key: k1, target: deposed, number: 37}
  - {at: 4.274707s, client: 2, do: txn, key: k1, target: deposed, number: 47}
  - {at: 4.299901s, client: 2, do: txn, key: k1, target: deposed, number: 42}
  - {at: 4.320572s, client: 2, do: put, key: k1, target: deposed, number: 26}
  - {at: 4.362393s, client: 2, do: put, key: k1, target: deposed, number: 68}
  - {at: 4.538909s, client: 1, do: txn, key: k1, target: deposed, number: 30}
  - {at: 4.998817s, client: 2, do: put, key: k1, target: deposed, number: 58}
  - {at: 5.013624s, client: 2, do: put, key: k1, target: deposed, number: 87}
  - {at: 5.014862s, client: 4, do: put, key: k1, number: 78}
  - {at: 5.025149s, client: 4, do: put, key: k1, target: deposed, number: 82}
  - {at: 5.034696s, client: 5, do: put, key: k1, target: deposed, number: 19}
  - {at: 5.038536s, client: 1, do: put, key: k1, target: deposed, number: 57}
  - {at: 5.075053s, client: 3, do: put, key: k1, target: deposed, number: 50}
  - {at: 5.105778s, client: 1, do: put, key: k1, target: deposed, number: 35}
  - {at: 5.162348s, client: 5, do: txn, key: k1, target: deposed, number: 65}
  - {at: 5.208265s, client: 1, do: get-at, key: k1, target: deposed, number: 29}
  - {at: 5.211824s, client: 4, do: put, key: k1, target: deposed, number: 49}
  - {at: 5.236373s, client: 2, do: put, key: k1, target: deposed, number: 11}
  - {at: 5.236922s, client: 1, do: put, key: k1, target: deposed, number: 23}
  - {at: 5.315629s, client: 1, do: txn, key: k1, number: 66}
  - {at: 5.33423s, client: 1, do: put, key: k1, target: deposed, number: 67}
  - {at: 5.362167s, client: 1, do: get, key: k1, number: 6}
  - {at: 5.371072s, client: 4, do: put, key: k1, target: deposed, number: 25}
  - {at: 5.3827s, client: 4, do: put, key: k1, target: deposed, number: 64}
  - {at: 5.420872s, client: 4, do: txn, key: k1, target: deposed, number: 17}
  - {at: 5.430803s, client: 4, do: txn, key: k1, target: deposed, number: 79}
  - {at: 5.533586s, client: 1, do: txn, key: k1, target: deposed, number: 12}
  - {at: 5.535408s, client: 5, do: txn, key: k1, target: deposed, number: 43}
  - {at: 5.587315s, client: 4, do: put, key: k1, target: deposed, number: 61}
  - {at: 5.614586s, client: 4, do: put, key: k1, target: deposed, number: 56}
  - {at: 5.6301s, client: 4, do: put, key: k1, number: 71, keyed: true}
  - {at: 5.859963s, client: 3, do: again, number: 91}
  - {at: 6.501141s, client: 3, do: put, key: k1, target: deposed, number: 7}
  - {at: 6.503439s, client: 4, do: put, key: k1, target: deposed, number: 20}
  - {at: 6.511784s, client: 1, do: txn, key: k1, target: leader, number: 53}
  - {at: 6.526757s, client: 3, do: put, key: k1, target: deposed, number: 40}
  - {at: 6.534851s, client: 2, do: put, key: k1, target: deposed, number: 69}
  - {at: 6.542252s, client: 1, do: put, key: k1, target: deposed, number: 27}
  - {at: 6.553687s, client: 2, do: put, key: k1, target: deposed, number: 16}
  - {at: 6.559494s, client: 1, do: put, key: k1, target: deposed, number: 10}
  - {at: 6.569711s, client: 2, do: put, key: k1, target: deposed, number: 4}
  - {at: 6.591675s, client: 2, do: txn, key: k1, target: deposed, number: 24}
  - {at: 6.596933s, client: 1, do: put, key: k1, target: deposed, number: 75}
  - {at: 6.606757s, client: 3, do: txn, key: k1, number: 81}
  - {at: 6.616518s, client: 1, do: put, key: k1, target: deposed, number: 44}
  - {at: 6.642799s, client: 2, do: put, key: k1, number: 63}
  - {at: 6.660562s, client: 1, do: txn, key: k1, target: deposed, number: 90}
  - {at: 6.699363s, client: 1, do: put, key: k1, target: deposed, number: 3}
  - {at: 6.711219s, client: 2, do: put, key: k1, target: deposed, number: 84}
  - {at: 6.733697s, client: 4, do: put, key: k1, target: deposed, number: 74}
  - {at: 6.741163s, client: 5, do: put, key: k1, target: deposed, number: 77}
  - {at: 6.754139s, client: 5, do: txn, key: k1, target: deposed, number: 89}
  - {at: 6.754536s, client: 3, do: put, key: k1, target: deposed, number: 18}
  - {at: 6.757642s, client: 2, do: put, key: k1, target: deposed, number: 8}
  - {at: 6.775843s, client: 3, do: put, key: k1, target: deposed, number: 52}
  - {at: 6.790069s, client: 4, do: txn, key: k1, target: deposed, number: 13}
  - {at: 6.829506s, client: 3, do: put, key: k1, target: deposed, number: 85}
