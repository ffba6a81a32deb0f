# With the bug switch-during-member-change of sim/bugs (the leader proposes the switch while the addition of a learner is pending)
# this run fails the check "release".
version: 1
seed: 181
profile: standard
nodes: 5
spares: 2
safety: 5.659s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 100
  entry_commands: 1
  apply_bytes: 300
  pending: 5
  uncommitted_bytes: 5000
  read_retry_ticks: 1
  snapshot_entries: 5
  snapshot_bytes: 500
  tail_entries: 1
  segment_bytes: 4096
  sessions_max: 3
  history_bytes: 2000
  history_time: 2s
  history_spare_bytes: 1073741824
  memory_bytes: 4000
  rebuild_deletes: 4
  knobs:
    txn_compare_keys: 31
    leaf_keys: 7
    branch_children: 8
    free_block_cells: 4
    catch_up_keys: 1
    defrag_shrink_factor: 1
    snapshot_entries: 62
    snapshot_bytes: 16878
    tail_entries: 28
    etcd_stream_bytes: 81
    etcd_unreserved_keys: 3
    etcd_txn_keys: 32
    etcd_compared_keys: 6
    frame_bytes: 698
    log_read_bytes: 16
  knobs_differ: true
network:
  latency_min: 500us
  latency_max: 20ms
  loss_ppm: 1000
  reorder_max: 500ms
disk:
  sync_min: 100us
  sync_max: 40ms
cost:
  key: 200us
  event: 20us
  kib: 1us
releases:
  older: 1
  nodes: [2, 3, 4, 6, 7]
  switches: [5.289187s, 5.305924s, 5.345465s, 5.613223s, 5.620809s, 5.630345s, 5.637886s, 5.674296s, 5.687838s, 6.633423s, 6.650807s, 6.686194s, 7.195767s, 7.400219s, 7.400905s, 7.420393s, 8.670831s, 9.449328s, 9.815543s, 10.020749s, 11.406111s]
clients:
  count: 8
  pipeline: 4
  sessions: true
  attempt: 2s
  deadline: 3s
  padding: 1000
  forward: true
  doubling: true
  holders: 1
  holder_failures: true
  ttl_keys: true
faults:
  - {at: 0s, for: 12s, do: cancel, ppm: 125000}
  - {at: 763.013ms, for: 37.673ms, do: upgrade, node: "3"}
  - {at: 799.25ms, for: 199.02ms, do: busy, node: follower}
  - {at: 1.159081s, for: 82.802ms, do: downgrade, node: "1"}
  - {at: 1.301419s, for: 6.193806s, do: disk-error, node: any, op: rename, nth: 2}
  - {at: 1.995584s, for: 60.542ms, do: upgrade, node: "6"}
  - {at: 2.135808s, for: 843.396ms, do: deaf, node: leader}
  - {at: 2.192505s, for: 5.307ms, do: upgrade, node: "4"}
  - {at: 2.564361s, for: 49.102ms, do: upgrade, node: "2"}
  - {at: 3.058411s, for: 1.513176s, do: crash, node: leader}
  - {at: 3.198894s, for: 441.738ms, do: upgrade, node: "1"}
  - {at: 3.64949s, for: 754.299ms, do: disk-low, node: leader}
operations:
  - {at: 2.030671s, client: 7, do: swap, key: k2, target: leader, number: 52}
  - {at: 2.164281s, client: 3, do: txn, key: k5, number: 34}
  - {at: 2.197133s, client: 5, do: clear, key: k8, target: leader, number: 60}
  - {at: 2.219488s, client: 5, do: swap, key: k5, target: leader, number: 20}
  - {at: 2.395148s, client: 4, do: txn, key: k6, target: leader, number: 32}
  - {at: 2.438485s, client: 4, do: clear, key: k5, target: leader, number: 106}
  - {at: 2.452787s, client: 2, do: clear, key: k8, number: 45}
  - {at: 2.484065s, client: 7, do: put, key: k7, target: leader, number: 57}
  - {at: 2.532853s, client: 2, do: delete-swap, key: k6, number: 80}
  - {at: 2.557219s, client: 8, do: swap, key: k6, number: 48}
  - {at: 2.63496s, client: 5, do: get-at, key: k1, target: deposed, number: 7}
  - {at: 2.806815s, client: 5, do: swap, key: k6, number: 50}
  - {at: 2.954182s, client: 7, do: put, key: k1, target: leader, number: 64}
  - {at: 2.957701s, client: 3, do: clear, key: k2, number: 18}
  - {at: 2.978946s, client: 6, do: swap, key: k6, number: 51}
  - {at: 3.000467s, client: 4, do: get-at, key: k7, target: deposed, number: 74}
  - {at: 3.019455s, client: 2, do: swap, key: k5, number: 36}
  - {at: 3.033122s, client: 2, do: swap, key: k4, number: 97}
  - {at: 3.355707s, client: 5, do: clear, key: k6, number: 107}
  - {at: 3.359733s, client: 5, do: delete-swap, key: k8, number: 102}
  - {at: 3.404165s, client: 7, do: swap, key: k1, target: leader, number: 75}
  - {at: 3.426484s, client: 7, do: clear, key: k6, target: leader, number: 84}
  - {at: 3.443366s, client: 6, do: swap, key: k8, number: 96}
  - {at: 3.490622s, client: 6, do: swap, key: k2, target: leader, number: 38}
  - {at: 3.599381s, client: 5, do: swap, key: k1, number: 10}
  - {at: 3.699767s, client: 4, do: get-at, key: k1, target: deposed, number: 13}
  - {at: 3.711259s, client: 3, do: put-if-absent, key: k5, number: 59}
  - {at: 3.71184s, client: 4, do: delete-swap, key: k2, number: 33}
  - {at: 3.755318s, client: 4, do: swap, key: k5, target: leader, number: 85}
  - {at: 3.896579s, client: 1, do: put, key: k5, number: 63}
  - {at: 3.910819s, client: 3, do: swap, key: k2, number: 71}
  - {at: 3.932883s, client: 3, do: swap, key: k8, number: 24}
  - {at: 4.128446s, client: 4, do: clear, key: k8, target: leader, number: 82}
  - {at: 4.178396s, client: 4, do: get, key: k3, number: 15}
  - {at: 4.219872s, client: 5, do: get, key: k6, number: 65}
  - {at: 4.319469s, client: 6, do: put, key: k1, number: 21}
  - {at: 5.241817s, client: 3, do: put, key: k6, number: 40}
  - {at: 5.287728s, client: 6, do: swap, key: k1, target: leader, number: 6}
  - {at: 5.592589s, client: 1, do: add, node: 7, target: leader, number: 118}
