# Once showed: each retry of a membership change added an empty entry to the log of a leader whose disk hung.
version: 1
seed: 8300019793
profile: standard
nodes: 3
spares: 1
safety: 12.013s
liveness: 30s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 2
  request_ticks: 20
  uncommitted_bytes: 500
  read_retry_ticks: 2
  snapshot_entries: 1000
  tail_entries: 50
  segment_bytes: 1024
  knobs:
    history_segments: 2
    snapshot_chunk_bytes: 3346
    txn_compare_keys: 27
    txn_read_bytes: 1536
    shared_bytes: 9
    catch_up_keys: 1
    defrag_shrink_factor: 1
    lease_part_keys: 3
    lease_page_keys: 3
    entry_work: 1245
    entry_ranges: 1
    ready_lag_entries: 7
    encode_buffer_bytes: 77
    snapshot_bytes: 15866
    step_events: 8
    received_bytes: 1024
    forward_calls: 12
    forward_bytes: 930
    accepted_calls: 7
    hub_step_watchers: 1
    hub_retain_watchers: 1
    etcd_stream_bytes: 28
    etcd_fragment_bytes: 16
    log_write_bytes: 3
    log_span_bytes: 1
network:
  latency_min: 500us
  latency_max: 1ms
  reorder_ppm: 10000
  reorder_max: 500ms
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 16
  pipeline: 4
  sessions: true
  attempt: 2s
  deadline: 3s
  padding: 8000
  forward: true
  doubling: true
faults:
  - {at: 0s, for: 22.086664s, do: drift, node: "1", ppm: 60000}
  - {at: 0s, for: 22.086664s, do: drift, node: "2", ppm: 60000}
  - {at: 0s, for: 22.086664s, do: late, ppm: 250000, latency: 30ms}
  - {at: 0s, for: 22.086664s, do: cancel, ppm: 125000}
  - {at: 0s, for: 22.086664s, do: break-forward, ppm: 62500}
  - {at: 142.563ms, for: 5.082197s, do: disk-error, node: follower, op: sync, nth: 4}
  - {at: 3.291435s, for: 2.792991s, do: wipe, node: "3"}
  - {at: 3.990624s, for: 2.564562s, do: deaf, node: leader}
  - {at: 6.685887s, for: 15.983ms, do: crash, node: rising}
  - {at: 8.086664s, for: 14s, do: disk-hang, node: leader}
operations:
  - {at: 5.245221s, client: 5, do: add, node: 4, number: 203}
  - {at: 5.747902s, client: 15, do: put-if-absent, key: k1, number: 153}
  - {at: 6.26616s, client: 7, do: swap, key: k1, number: 96}
  - {at: 6.26693s, client: 9, do: swap, key: k1, number: 151}
  - {at: 6.267739s, client: 15, do: put, key: k1, number: 75}
  - {at: 6.268338s, client: 11, do: put, key: k1, number: 128}
  - {at: 6.268543s, client: 4, do: put, key: k1, number: 55}
  - {at: 6.268738s, client: 12, do: swap, key: k1, number: 4}
  - {at: 6.270699s, client: 14, do: put, key: k1, number: 46}
  - {at: 6.270773s, client: 6, do: swap, key: k1, number: 15}
  - {at: 6.272654s, client: 1, do: get, key: k1, number: 11}
  - {at: 6.272753s, client: 11, do: swap, key: k1, number: 166}
  - {at: 6.273125s, client: 13, do: swap, key: k1, number: 188}
  - {at: 6.273951s, client: 2, do: swap, key: k1, number: 157}
  - {at: 6.332399s, client: 6, do: get, key: k1, number: 129}
  - {at: 6.352096s, client: 1, do: get, key: k1, number: 16}
  - {at: 6.370679s, client: 5, do: get, key: k1, number: 138}
  - {at: 6.784877s, client: 11, do: swap, key: k1, number: 64}
  - {at: 6.784945s, client: 1, do: delete, key: k1, number: 124}
  - {at: 6.785856s, client: 8, do: put, key: k1, number: 117}
  - {at: 6.786116s, client: 3, do: swap, key: k1, number: 161}
  - {at: 6.793587s, client: 11, do: put-if-absent, key: k1, number: 29}
  - {at: 6.873084s, client: 16, do: get, key: k1, number: 113}
  - {at: 6.874224s, client: 12, do: get, key: k1, number: 132}
  - {at: 7.403523s, client: 11, do: remove, node: 3, number: 211}
  - {at: 7.553828s, client: 6, do: add, node: 4, number: 212}
  - {at: 8.097534s, client: 11, do: promote, node: 4, number: 205}
  - {at: 8.382938s, client: 10, do: promote, node: 4, number: 209}
  - {at: 8.604055s, client: 7, do: promote, node: 4, number: 202}
  - {at: 8.784162s, client: 10, do: promote, node: 4, number: 201}
  - {at: 9.722616s, client: 5, do: promote, node: 4, number: 206}
  - {at: 9.985177s, client: 14, do: promote, node: 4, number: 213}
  - {at: 10.247519s, client: 5, do: promote, node: 4, number: 207}
