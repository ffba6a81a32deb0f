# A node rewrites its rotted snapshot, and exits because the sync of the directory then fails. It
# may start from that file, which is no longer damaged.
version: 1
seed: 10100002281
profile: standard
nodes: 3
spares: 1
safety: 13.082s
liveness: 43.908s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  data_bytes: 500
  snapshot_entries: 5
  tail_entries: 1
  segment_bytes: 65536
network:
  latency_min: 1ms
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 2
  pipeline: 1
  sessions: false
  attempt: 500ms
  deadline: 3s
  watchers: 1
faults:
  - {at: 10.16s, for: 750us, do: disk-error, node: "1", op: remove, nth: 1}
  - {at: 11.84s, for: 134ms, do: disk-error, node: "2", op: syncdir, nth: 2}
  - {at: 11.9s, do: snapshot-rots, node: "2"}
operations:
  - {at: 100ms, client: 1, do: put, key: kkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkkk, number: 1}
  - {at: 3s, client: 1, do: put, key: k1, number: 2, keyed: true}
  - {at: 3.03s, client: 2, do: again, number: 3}
  - {at: 6.2s, client: 1, do: again, number: 4}
  - {at: 6.28s, client: 2, do: delete, key: k1, number: 5}
  - {at: 6.6s, client: 2, do: put, key: k1, number: 6}
  - {at: 7.05s, client: 1, do: txn, key: k1, number: 7}
  - {at: 8.9s, client: 2, do: add, node: 4, number: 8}
  - {at: 10.5s, client: 2, do: txn, key: k1, number: 9}
