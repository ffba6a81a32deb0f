# With the bug writes-stop-leases of sim/bugs (the entries with clients' writes add no time, so leases stand still while clients write)
# this run fails the check "lease".
version: 1
seed: 1
profile: etcd
nodes: 1
safety: 0s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
network:
  latency_min: 1ms
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 1
  sessions: false
  attempt: 2s
  deadline: 3s
  etcd_watchers: 1
faults: []
operations:
  - {at: 0s, client: 1, do: put, key: k1, number: 1, keyed: true}
