# With the bug snapshot-history-freed of sim/bugs (what is compacted while a snapshot is written is freed before the snapshot has it)
# this run fails the check "panic".
version: 1
seed: 8
profile: standard
nodes: 6
safety: 41.059s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 2
  request_ticks: 50
  message_bytes: 300
  inflight: 8
  inflight_bytes: 300
  pending: 2
  uncommitted_bytes: 500
  read_retry_ticks: 1
  maintain_steps: 1
  snapshot_entries: 5
  snapshot_bytes: 500
  tail_entries: 1
  segment_bytes: 1024
  sessions_max: 3
network:
  latency_min: 50us
  latency_max: 20ms
disk:
  sync_min: 100us
  sync_max: 2ms
clients:
  count: 5
  pipeline: 2
  sessions: true
  attempt: 2s
  deadline: 2s
  watchers: 3
  controllers: 2
  etcd_watchers: 1
faults:
  - {at: 9.12465s, for: 28.091ms, do: crash, node: leader}
operations:
  - {at: 829.161ms, client: 2, do: clear, key: k1, number: 371, keyed: true}
  - {at: 829.856ms, client: 1, do: put-if-absent, key: k4, number: 292, keyed: true}
  - {at: 834.423ms, client: 5, do: again, number: 403}
  - {at: 834.628ms, client: 1, do: again, number: 402}
  - {at: 19.581295s, client: 5, do: again, number: 423}
  - {at: 19.882813s, client: 5, do: put-if-absent, key: k2, number: 114}
  - {at: 20.782031s, client: 3, do: put-if-present, key: k4, number: 374}
  - {at: 20.782343s, client: 2, do: txn, key: k4, number: 1}
  - {at: 20.783166s, client: 4, do: put, key: k3, number: 321, keyed: true}
  - {at: 20.783203s, client: 5, do: compact, number: 155}
  - {at: 20.783215s, client: 4, do: put-if-present, key: k2, number: 396}
  - {at: 20.784348s, client: 4, do: get, key: k3, number: 275}
  - {at: 20.784816s, client: 5, do: list, key: k3, number: 355}
  - {at: 20.784924s, client: 4, do: put-if-absent, key: k3, number: 176, keyed: true}
  - {at: 20.785029s, client: 4, do: put-if-present, key: k2, number: 180, keyed: true}
  - {at: 20.785237s, client: 1, do: clear, key: k1, number: 21, keyed: true}
  - {at: 20.785492s, client: 3, do: delete, key: k4, number: 175, keyed: true}
  - {at: 20.785568s, client: 1, do: compact, number: 109}
  - {at: 20.785658s, client: 1, do: list, key: k1, number: 212}
  - {at: 20.78574s, client: 5, do: list, key: k2, number: 192}
  - {at: 20.786011s, client: 2, do: list, key: k1, number: 333}
  - {at: 20.786933s, client: 1, do: get-at, key: k1, node: 2, number: 45}
  - {at: 20.787351s, client: 2, do: put-if-present, key: k1, number: 91}
  - {at: 20.787578s, client: 4, do: pages, number: 384}
  - {at: 22.764032s, client: 4, do: get, key: k3, number: 177}
  - {at: 22.764935s, client: 5, do: pages, node: 5, number: 158}
  - {at: 22.765779s, client: 3, do: put-if-present, key: k4, number: 277, keyed: true}
  - {at: 22.766131s, client: 3, do: list, key: k4, number: 47}
  - {at: 22.767062s, client: 2, do: txn, key: k1, number: 239, keyed: true}
  - {at: 22.767462s, client: 1, do: again, number: 431}
  - {at: 24.222023s, client: 5, do: again, number: 437}
  - {at: 24.454507s, client: 3, do: clear, key: k3, number: 118}
  - {at: 26.31941s, client: 4, do: pages, number: 299}
  - {at: 27.349072s, client: 2, do: swap, key: k4, number: 337, keyed: true}
  - {at: 27.432144s, client: 4, do: clear, key: k1, number: 139}
  - {at: 27.432276s, client: 1, do: get-at, key: k3, node: 5, number: 365}
  - {at: 27.437272s, client: 4, do: list, key: k4, number: 293}
  - {at: 27.437372s, client: 4, do: put, key: k1, number: 143, keyed: true}
  - {at: 27.438111s, client: 4, do: swap, key: k3, number: 319, keyed: true}
  - {at: 27.438344s, client: 2, do: clear, key: k1, number: 90}
  - {at: 27.438344s, client: 4, do: pages, number: 397}
  - {at: 27.439233s, client: 1, do: put, key: k3, number: 71}
  - {at: 27.439499s, client: 5, do: compact, number: 170}
  - {at: 27.439701s, client: 3, do: get, key: k4, number: 18}
  - {at: 27.439848s, client: 4, do: delete, key: k4, number: 152}
  - {at: 27.439939s, client: 2, do: pages, number: 14}
