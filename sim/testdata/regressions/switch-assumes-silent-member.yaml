# With the bug switch-assumes-silent-member of sim/bugs (a member that has not reported its format version counts as upgraded)
# this run fails the check "release, under seed 215".
version: 1
seed: 221
profile: standard
nodes: 5
spares: 1
safety: 8.28s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 2
  request_ticks: 20
  entry_bytes: 2000
  entry_commands: 1
  message_bytes: 300
  inflight: 8
  inflight_bytes: 300
  uncommitted_bytes: 5000
  maintain_steps: 4
  snapshot_entries: 5
  snapshot_bytes: 5000
  tail_entries: 1
  segment_bytes: 16384
  history_time: 2s
  founding_version: 4
  memory_bytes: 40000
  watch_batch_bytes: 1
  knobs:
    lease_end_keys: 2
    snapshot_chunk_bytes: 890
    txn_read_bytes: 1182
    shared_bytes: 7
    commit_trim_writes: 1
    floor_bytes: 2
    key_versions: 1
    defrag_gain_bytes: 1
    defrag_shrink_factor: 1
    defrag_stable_calls: 2
    lease_part_keys: 2
    preview_leases: 1
    delete_batch_keys: 1
    disk_low_history_bytes: 71
    ready_lag_entries: 23
    snapshot_entries: 8
    snapshot_bytes: 8691
    tail_entries: 1
    tail_bytes: 15573
    step_events: 4
    turn_work: 27
    received_bytes: 1024
    forward_calls: 4
    accepted_calls: 2
    forward_packet_bytes: 13
    hub_step_changes: 2
    hub_step_watchers: 1
    hub_retain_watchers: 2
    etcd_stream_keys: 2
    etcd_stream_bytes: 2
    etcd_unreserved_keys: 1
    etcd_txn_keys: 8
    etcd_compared_keys: 2
    etcd_fragment_bytes: 114
    etcd_lock_seconds: 3
    log_read_bytes: 27
    log_span_bytes: 625
  knobs_differ: true
network:
  latency_min: 500us
  latency_max: 20ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 40ms
cost:
  key: 200us
  event: 100us
  kib: 1us
peers:
  found: true
releases:
  older: 3
  nodes: [1, 3, 5, 6]
  switches: [2.59821s, 2.805773s, 2.887336s, 2.974821s, 4.304408s, 5.281448s, 5.644487s, 5.656188s, 6.02276s, 8.276654s, 10.98979s]
clients:
  count: 8
  pipeline: 4
  sessions: false
  attempt: 2s
  deadline: 3s
  forward: true
  watchers: 8
  commands:
    keys: 8
    operations: 3
    value_bytes: 100
    conditions: true
    ranges: true
    past: true
    nesting: true
    leases: true
    request_keys: true
    sequences: true
    bulk_keys: true
watches:
  slow_ppm: 50000
  break_ppm: 25000
faults:
  - {at: 208.373ms, for: 1.526755s, do: crash, node: "1"}
  - {at: 526.755ms, for: 76.501ms, do: wipe, node: "3", beyond: true}
  - {at: 5.365256s, for: 5.093928s, do: crash-at, node: leader, nth: 1}
  - {at: 5.506115s, when: starts, after: 2.228ms, for: 5.180254s, do: crash-at, node: follower, nth: 6}
  - {at: 5.555305s, for: 87.15ms, do: upgrade, node: "5"}
  - {at: 5.696731s, for: 5.385618s, do: crash-at, node: any, op: recovery, nth: 7}
operations:
  - {at: 807.795ms, client: 5, do: swap, key: k1, number: 65}
  - {at: 1.075153s, client: 1, do: command, number: 105, form: grant, seed: 589752}
  - {at: 1.139819s, client: 1, do: command, number: 136, form: open-session, seed: 708342}
  - {at: 1.268606s, client: 1, do: command, number: 211, form: grant, seed: 807710}
  - {at: 1.295021s, client: 1, do: command, number: 127, form: leases, seed: 886923}
  - {at: 1.313118s, client: 1, do: command, number: 125, form: txn, seed: 111300}
  - {at: 1.313118s, client: 1, do: command, number: 126, form: repeat, seed: 723659}
  - {at: 1.403409s, client: 1, do: command, number: 209, form: keep-alive, seed: 233065}
  - {at: 1.60982s, client: 1, do: command, number: 118, form: leases, seed: 770530}
  - {at: 1.6355s, client: 1, do: command, number: 109, form: leases, seed: 351437}
  - {at: 1.702463s, client: 1, do: command, number: 122, form: repeat, seed: 85916}
  - {at: 2.872389s, client: 1, do: command, number: 130, form: repeat, seed: 402424}
  - {at: 3.347794s, client: 1, do: command, number: 158, form: txn, seed: 682988}
  - {at: 3.402931s, client: 1, do: command, number: 193, form: txn, seed: 701034}
