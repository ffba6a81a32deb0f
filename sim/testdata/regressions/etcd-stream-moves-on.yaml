# With the bug etcd-stream-moves-on of sim/bugs (each message of a RangeStream is read at the newest revision)
# this run fails the check "etcd, under seed 232".
version: 1
seed: 232
profile: etcd
nodes: 5
safety: 9.003s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 20
  entry_commands: 1
  inflight: 1
  pending: 2
  read_retry_ticks: 2
  maintain_steps: 4
  snapshot_entries: 20
  snapshot_bytes: 500
  tail_entries: 0
  segment_bytes: 1024
  founding_version: 4
  history_spare_bytes: 10000
  memory_bytes: 1073741824
  rebuild_deletes: 4
  knobs:
    lease_end_keys: 2
    request_keys_expired: 1
    history_segments: 4
    snapshot_chunk_bytes: 256
    txn_compare_keys: 5
    free_block_cells: 8
    catch_up_keys: 1
    key_versions: 2
    defrag_gain_bytes: 1
    defrag_shrink_factor: 1
    defrag_stable_calls: 1
    lease_part_keys: 2
    preview_leases: 1
    entry_work: 11441
    disk_low_history_bytes: 64
    ready_lag_entries: 4
    tail_entries: 4
    tail_bytes: 60738
    step_events: 2
    forward_bytes: 1979
    accepted_calls: 3
    hub_step_changes: 5
    etcd_stream_keys: 1
    etcd_stream_bytes: 1
    etcd_unreserved_keys: 2
    etcd_compared_keys: 2
    etcd_renewals: 1
    etcd_fragment_bytes: 118
    log_write_bytes: 76
    log_read_bytes: 194
    log_span_bytes: 2
    snapshot_sync_bytes: 1024
network:
  latency_min: 500us
  latency_max: 20ms
  loss_ppm: 20000
  duplicate_ppm: 1000
  ordered: true
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 8
  pipeline: 2
  sessions: false
  attempt: 500ms
  deadline: 3s
  padding_every: 3
  forward: true
  controllers: 4
  etcd_watchers: 1
etcd:
  reads: true
  leases: true
  locks: true
  pause: 2s
  stall_ppm: 100000
faults:
  - {at: 0s, for: 10s, do: cancel, ppm: 125000}
  - {at: 0s, for: 10s, do: break-forward, ppm: 62500}
  - {at: 771.107ms, when: hands-over, for: 276.56ms, do: crash-all}
  - {at: 1.32506s, for: 1.246066s, do: flap, node: follower, period: 1.876662s}
  - {at: 1.36332s, for: 33.747ms, do: one-way, node: rising}
  - {at: 1.400864s, for: 1.25711s, do: one-way, node: "2"}
  - {at: 3.57745s, for: 189.932ms, do: rot, node: any, part: end}
  - {at: 3.990176s, for: 41.654ms, do: slow, node: leader, latency: 258.256ms}
  - {at: 4.53079s, for: 1.702374s, do: disk-slow, node: "4", latency: 1.569447s}
  - {at: 4.611101s, for: 1.202374s, do: partition, groups: [[3, 4], [1, 2, 5]]}
  - {at: 6.722388s, for: 24.297ms, do: freeze, node: any}
  - {at: 6.903869s, for: 203.886ms, do: one-way, node: follower}
  - {at: 7.653565s, for: 2.584156s, do: swap-disks, node: "5", part: log}
operations:
  - {at: 701.766ms, client: 5, do: get-at, key: k1, node: 5, number: 38}
  - {at: 2.151818s, client: 8, do: txn, key: k1, number: 69}
  - {at: 2.520541s, client: 6, do: swap, key: k1, number: 72}
  - {at: 2.902102s, client: 6, do: swap, key: k1, number: 45}
  - {at: 2.902197s, client: 5, do: put-if-absent, key: k2, number: 51}
  - {at: 2.902476s, client: 4, do: put-if-absent, key: k1, number: 86}
  - {at: 2.902539s, client: 1, do: txn, key: k1, number: 2}
  - {at: 2.956852s, client: 2, do: list, key: k1, number: 87}
  - {at: 3.001041s, client: 5, do: list, key: k1, number: 46}
  - {at: 4.000289s, client: 6, do: transfer, node: 5, number: 91}
  - {at: 4.025805s, client: 1, do: transfer, node: 4, number: 92}
  - {at: 4.324816s, client: 5, do: swap, key: k1, target: leader, number: 79}
  - {at: 4.356972s, client: 4, do: put, key: k2, target: leader, number: 40}
  - {at: 4.375946s, client: 5, do: delete, key: k1, target: leader, number: 42}
  - {at: 4.4288s, client: 1, do: put-if-absent, key: k1, target: leader, number: 85}
  - {at: 4.445509s, client: 7, do: get-at, key: k2, target: deposed, number: 71}
  - {at: 4.474221s, client: 2, do: get-at, key: k1, target: leader, number: 18}
  - {at: 4.490195s, client: 2, do: get-at, key: k2, target: deposed, number: 16}
  - {at: 4.503841s, client: 6, do: get-at, key: k1, target: deposed, number: 65}
  - {at: 4.506441s, client: 2, do: get-at, key: k1, target: deposed, number: 28}
  - {at: 4.568578s, client: 4, do: get-at, key: k1, target: deposed, number: 81}
  - {at: 4.575321s, client: 4, do: get-at, key: k1, target: leader, number: 41}
  - {at: 4.638397s, client: 5, do: delete-swap, key: k2, number: 30}
  - {at: 4.649444s, client: 1, do: list, key: k1, number: 75}
  - {at: 4.677301s, client: 4, do: get-at, key: k1, target: deposed, number: 44}
  - {at: 4.748486s, client: 5, do: put-if-absent, key: k2, number: 11}
  - {at: 4.771889s, client: 5, do: delete-swap, key: k1, number: 20}
  - {at: 4.783455s, client: 1, do: delete, key: k1, target: leader, number: 1}
  - {at: 4.785647s, client: 6, do: txn, key: k1, target: leader, number: 78}
  - {at: 4.785721s, client: 2, do: put-if-absent, key: k1, number: 73}
  - {at: 4.786669s, client: 5, do: get-at, key: k1, target: deposed, number: 64}
  - {at: 4.790694s, client: 2, do: get-at, key: k1, node: 2, number: 74}
  - {at: 4.800684s, client: 3, do: put, key: k1, number: 76}
  - {at: 4.80552s, client: 4, do: delete, key: k1, target: leader, number: 70}
  - {at: 4.809228s, client: 7, do: get-at, key: k1, target: leader, number: 48}
  - {at: 4.82649s, client: 2, do: delete-swap, key: k2, number: 33}
  - {at: 4.848416s, client: 1, do: put-if-absent, key: k1, target: leader, number: 56}
  - {at: 4.84868s, client: 6, do: get, key: k1, number: 77}
  - {at: 4.849131s, client: 8, do: get-at, key: k2, target: deposed, number: 12}
  - {at: 4.861307s, client: 7, do: txn, key: k1, target: leader, number: 7}
  - {at: 4.883739s, client: 7, do: delete-swap, key: k1, number: 80}
  - {at: 4.918509s, client: 4, do: txn, key: k1, target: leader, number: 27}
  - {at: 4.920554s, client: 4, do: get-at, key: k1, target: leader, number: 88}
  - {at: 4.954205s, client: 1, do: list, key: k1, number: 8}
  - {at: 4.96525s, client: 8, do: list, key: k1, number: 5}
  - {at: 4.994236s, client: 2, do: put-if-absent, key: k1, target: leader, number: 9}
  - {at: 4.998598s, client: 5, do: put-if-absent, key: k2, number: 43}
  - {at: 5.006001s, client: 1, do: txn, key: k2, number: 58}
  - {at: 5.012309s, client: 4, do: get-at, key: k1, target: deposed, number: 52}
  - {at: 5.01569s, client: 1, do: delete-swap, key: k1, target: leader, number: 25}
  - {at: 5.023793s, client: 5, do: list, key: k1, number: 19}
  - {at: 5.039604s, client: 3, do: list, key: k1, number: 10}
  - {at: 5.061243s, client: 4, do: txn, key: k2, target: leader, number: 24}
  - {at: 5.092692s, client: 2, do: get-at, key: k2, target: deposed, number: 22}
  - {at: 5.178587s, client: 6, do: get-at, key: k2, target: leader, number: 61}
  - {at: 5.251349s, client: 8, do: list, key: k1, number: 6}
  - {at: 5.259726s, client: 5, do: delete-swap, key: k2, target: leader, number: 3}
  - {at: 5.378393s, client: 5, do: put, key: k1, number: 32}
  - {at: 5.628399s, client: 8, do: transfer, number: 95}
  - {at: 7.304975s, client: 1, do: swap, key: k2, number: 53}
  - {at: 7.305062s, client: 8, do: put-if-absent, key: k1, number: 23}
  - {at: 7.305225s, client: 3, do: txn, key: k1, number: 26}
  - {at: 7.305315s, client: 1, do: delete, key: k2, number: 15}
  - {at: 7.305434s, client: 2, do: put, key: k2, number: 59}
  - {at: 7.305623s, client: 2, do: delete-swap, key: k1, number: 60}
  - {at: 8.997286s, client: 5, do: get-at, key: k2, target: leader, number: 31}
  - {at: 8.999129s, client: 5, do: get-at, key: k2, target: deposed, number: 34}
