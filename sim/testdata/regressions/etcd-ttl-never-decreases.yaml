# With the bug etcd-ttl-never-decreases of sim/bugs (LeaseTimeToLive reports the granted TTL as the remaining time)
# this run fails the check "etcd".
version: 1
seed: 322
profile: standard
nodes: 1
safety: 2.716817s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  knobs:
    etcd_unreserved_keys: 2
network:
  latency_min: 500us
  latency_max: 20ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 3s
  holders: 5
  controllers: 4
etcd:
  reads: true
  leases: true
  locks: true
  pause: 1s
faults:
  - {at: 930ms, for: 562.5us, do: cancel, ppm: 46875}
operations:
  - {at: 1.8s, client: 1, do: list, key: k1, number: 1}
