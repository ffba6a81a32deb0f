# With the bug wait-restarts of sim/bugs (each new write restarts the wait of its batch)
# this run fails the check "panic".
version: 1
seed: 1172
profile: standard
nodes: 2
spares: 1
safety: 10s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 2
  request_ticks: 20
  entry_bytes: 2000
  message_bytes: 300
  inflight: 8
  inflight_bytes: 1000
  apply_bytes: 1
  maintain_steps: 1
  snapshot_entries: 100
  tail_entries: 10
  segment_bytes: 1024
  sessions_max: 3
  history_bytes: 500
  avoid_slow_nodes: true
  history_time: 5s
  rebuild_deletes: 4
  knobs:
    snapshot_chunk_bytes: 256
    txn_read_bytes: 256
    branch_children: 8
    commit_trim_writes: 2
    catch_up_keys: 1
    floor_bytes: 2
    key_versions: 2
    defrag_shrink_factor: 1
    lease_part_keys: 3
    tail_entries: 4
    tail_bytes: 14565
    received_bytes: 7208
    heavy_load_writes: 1
    accepted_calls: 2
    hub_step_changes: 8
    etcd_stream_keys: 2
    etcd_unreserved_keys: 2
    etcd_txn_keys: 16
    etcd_fragment_bytes: 200
    etcd_lock_seconds: 2
    log_write_bytes: 62
    log_read_bytes: 255
  knobs_differ: true
network:
  latency_min: 500us
  latency_max: 1ms
disk:
  sync_min: 100us
  sync_max: 2ms
cost:
  key: 200us
  event: 20us
  kib: 20us
peers:
  found: true
  strays: [{at: 4.135488s, node: 2, wrong: cluster}]
clients:
  count: 16
  pipeline: 2
  sessions: true
  attempt: 500ms
  deadline: 6s
  forward: true
  controllers: 1
  etcd_watchers: 2
etcd:
  writes: true
  txns: true
  slow_reads: true
  admin: true
  pause: 500ms
  stall_ppm: 100000
  refusal_ppm: 100000
invalid_changes: 8
faults:
  - {at: 0s, for: 10s, do: late, ppm: 250000, latency: 30ms}
  - {at: 0s, for: 10s, do: break-forward, ppm: 62500}
  - {at: 2.254876s, when: leads, after: 12.643ms, for: 186.736ms, do: deaf, node: itself}
  - {at: 2.435722s, when: applies-change, after: 842.33ms, for: 893.116ms, do: deaf, node: itself}
  - {at: 2.630967s, when: commits-change, after: 163.352ms, for: 1.102493s, do: isolate, node: itself}
  - {at: 5.640967s, when: logs-change, for: 91.765ms, do: wipe, node: "3"}
  - {at: 7s, for: 1.970478s, do: deaf, node: follower}
operations:
  - {at: 2.624538s, client: 7, do: get-at, key: k1, target: deposed, number: 46}
  - {at: 2.631957s, client: 10, do: list, key: k1, number: 12}
  - {at: 2.634029s, client: 2, do: get-at, key: k1, target: deposed, number: 49}
  - {at: 2.637931s, client: 5, do: txn, key: k1, number: 89}
  - {at: 2.640967s, client: 7, do: add, node: 3, number: 91}
  - {at: 2.645088s, client: 5, do: put-if-absent, key: k1, number: 24}
  - {at: 2.649071s, client: 13, do: get-at, key: k1, target: deposed, number: 39}
  - {at: 2.65482s, client: 12, do: get-at, key: k1, target: deposed, number: 72}
  - {at: 2.656765s, client: 6, do: txn, key: k1, number: 1}
  - {at: 2.661585s, client: 12, do: txn, key: k1, number: 76}
  - {at: 2.665182s, client: 7, do: put-if-present, key: k1, number: 68}
  - {at: 2.667629s, client: 8, do: txn, key: k1, target: leader, number: 77}
  - {at: 2.668709s, client: 14, do: put-if-absent, key: k1, number: 45}
  - {at: 2.671517s, client: 10, do: get-at, key: k1, target: deposed, number: 66}
  - {at: 2.673004s, client: 8, do: txn, key: k1, target: leader, number: 21}
  - {at: 2.676301s, client: 2, do: swap, key: k1, target: leader, number: 7}
  - {at: 2.677644s, client: 5, do: delete-swap, key: k1, number: 86}
  - {at: 2.701187s, client: 7, do: txn, key: k1, target: leader, number: 53}
  - {at: 2.701275s, client: 7, do: put-if-absent, key: k1, number: 57}
  - {at: 2.713203s, client: 9, do: get-at, key: k1, target: deposed, number: 17}
  - {at: 2.727589s, client: 7, do: txn, key: k1, target: leader, number: 59}
  - {at: 2.730807s, client: 1, do: clear, key: k1, target: leader, number: 8}
  - {at: 2.732286s, client: 3, do: clear, key: k1, target: leader, number: 69}
  - {at: 2.735863s, client: 15, do: get-at, key: k1, target: deposed, number: 35}
  - {at: 2.74534s, client: 10, do: get-at, key: k1, target: deposed, number: 5}
  - {at: 2.747576s, client: 4, do: get-at, key: k1, node: 2, number: 26}
  - {at: 2.753888s, client: 14, do: past, number: 9}
  - {at: 2.761018s, client: 12, do: put, key: k1, target: leader, number: 71}
  - {at: 2.762824s, client: 8, do: txn, key: k1, number: 63}
  - {at: 2.76707s, client: 6, do: txn, key: k1, target: leader, number: 58}
  - {at: 2.769271s, client: 9, do: clear, key: k1, target: leader, number: 64}
  - {at: 2.77044s, client: 12, do: get-at, key: k1, target: deposed, number: 62}
  - {at: 2.77327s, client: 6, do: put-if-absent, key: k1, target: leader, number: 85}
  - {at: 2.775512s, client: 11, do: delete-swap, key: k1, number: 70}
  - {at: 2.805077s, client: 3, do: txn, key: k1, number: 83}
  - {at: 2.806131s, client: 4, do: txn, key: k1, target: leader, number: 54}
  - {at: 2.817339s, client: 15, do: txn, key: k1, number: 79}
  - {at: 2.844102s, client: 12, do: put-if-absent, key: k1, target: leader, number: 67}
  - {at: 2.851485s, client: 12, do: get-at, key: k1, target: leader, number: 80}
  - {at: 2.858009s, client: 6, do: clear, key: k1, number: 19}
  - {at: 2.864549s, client: 9, do: get-at, key: k1, target: deposed, number: 29}
  - {at: 2.866052s, client: 3, do: get-at, key: k1, target: deposed, number: 84}
  - {at: 2.869894s, client: 2, do: txn, key: k1, target: leader, number: 81}
  - {at: 2.872298s, client: 16, do: txn, key: k1, number: 22}
  - {at: 2.8763s, client: 2, do: put, key: k1, number: 74}
  - {at: 2.890285s, client: 15, do: txn, key: k1, number: 51}
  - {at: 2.894467s, client: 4, do: get-at, key: k1, target: deposed, number: 11}
  - {at: 2.908803s, client: 5, do: get-stale, key: k1, node: 2, number: 47}
  - {at: 2.916429s, client: 3, do: get-at, key: k1, target: deposed, number: 25}
  - {at: 3.4736s, client: 3, do: add, node: 3, number: 92}
  - {at: 5.640967s, client: 6, do: remove, node: 3, number: 93}
  - {at: 6.000998s, client: 3, do: remove, node: 3, number: 94}
  - {at: 7.023378s, client: 3, do: txn, key: k1, target: deposed, number: 27}
  - {at: 7.106203s, client: 14, do: put-if-absent, key: k1, target: deposed, number: 41}
  - {at: 7.111742s, client: 16, do: list, key: k1, number: 42}
  - {at: 7.148273s, client: 10, do: get-at, key: k1, target: leader, number: 37}
  - {at: 7.285816s, client: 14, do: put-if-absent, key: k1, target: deposed, number: 6}
  - {at: 7.475053s, client: 7, do: put, key: k1, target: deposed, number: 60}
  - {at: 7.512091s, client: 3, do: txn, key: k1, number: 16}
  - {at: 7.531869s, client: 5, do: swap, key: k1, target: deposed, number: 23}
  - {at: 7.547517s, client: 5, do: put, key: k1, target: deposed, number: 90}
  - {at: 7.579352s, client: 2, do: txn, key: k1, target: deposed, number: 82}
  - {at: 7.63397s, client: 12, do: put, key: k1, target: deposed, number: 18}
  - {at: 7.647273s, client: 13, do: put, key: k1, target: deposed, number: 34}
  - {at: 7.718362s, client: 4, do: put, key: k1, target: deposed, number: 87}
  - {at: 7.756247s, client: 11, do: txn, key: k1, target: deposed, number: 2}
  - {at: 7.863715s, client: 6, do: put, key: k1, target: deposed, number: 75}
  - {at: 7.95068s, client: 15, do: txn, key: k1, target: deposed, number: 20}
  - {at: 8.051252s, client: 13, do: get, key: k1, number: 36}
  - {at: 8.140643s, client: 7, do: put, key: k1, target: deposed, number: 14}
  - {at: 8.146505s, client: 15, do: past, number: 15}
  - {at: 8.201484s, client: 8, do: txn, key: k1, target: deposed, number: 88}
  - {at: 8.256853s, client: 10, do: put, key: k1, target: deposed, number: 10}
  - {at: 8.272306s, client: 8, do: put, key: k1, target: deposed, number: 55}
  - {at: 8.293157s, client: 13, do: put, key: k1, target: deposed, number: 43}
  - {at: 8.296773s, client: 12, do: txn, key: k1, target: deposed, number: 33}
  - {at: 8.304776s, client: 14, do: list, key: k1, number: 56}
  - {at: 8.305976s, client: 3, do: compact, number: 44}
  - {at: 8.383585s, client: 2, do: txn, key: k1, target: deposed, number: 65}
  - {at: 8.439405s, client: 6, do: txn, key: k1, target: deposed, number: 48}
  - {at: 8.490864s, client: 10, do: put-if-absent, key: k1, target: leader, number: 13}
  - {at: 8.496993s, client: 1, do: put, key: k1, target: deposed, number: 30}
  - {at: 8.499178s, client: 1, do: get, key: k1, number: 31}
  - {at: 8.606843s, client: 11, do: txn, key: k1, target: deposed, number: 73}
  - {at: 8.657195s, client: 7, do: txn, key: k1, target: deposed, number: 38}
  - {at: 8.778519s, client: 9, do: put, key: k1, target: deposed, number: 32}
  - {at: 8.817579s, client: 8, do: put, key: k1, target: deposed, number: 40}
  - {at: 8.829191s, client: 3, do: txn, key: k1, target: deposed, number: 4}
  - {at: 8.99558s, client: 9, do: put, key: k1, target: deposed, number: 78}
  - {at: 9.006723s, client: 6, do: txn, key: k1, target: deposed, number: 50}
  - {at: 9.04754s, client: 11, do: put, key: k1, target: deposed, number: 3}
  - {at: 9.073771s, client: 11, do: put, key: k1, target: deposed, number: 61}
  - {at: 9.090272s, client: 11, do: put, key: k1, target: deposed, number: 52}
  - {at: 9.101809s, client: 15, do: put, key: k1, target: deposed, number: 28}
