# With the bug broken-forward-refused of sim/bugs (a request whose connection broke after it was sent is refused, and so sent again)
# this run fails the check "forward".
version: 1
seed: 6
profile: standard
nodes: 3
spares: 2
safety: 2.866s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
network:
  latency_min: 50us
  latency_max: 20ms
  loss_ppm: 10000
  ordered: true
disk:
  sync_min: 100us
  sync_max: 10ms
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 6s
  forward: true
  etcd_watchers: 1
etcd:
  pause: 1s
invalid_changes: 1
faults:
  - {at: 862ms, for: 750us, do: break-forward, ppm: 11719}
operations:
  - {at: 2s, client: 1, do: txn, key: k1, number: 1}
