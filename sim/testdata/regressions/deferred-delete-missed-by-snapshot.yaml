# With the bug deferred-delete-missed-by-snapshot of sim/bugs (a snapshot or backup contains the keys of a large delete that have no tombstones yet)
# this run fails the check "panic".
version: 1
seed: 2
profile: standard
nodes: 1
safety: 5s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  maintain_steps: 1
  knobs:
    catch_up_keys: 1
network:
  latency_min: 100us
  latency_max: 100us
  ordered: true
disk:
  sync_min: 100us
  sync_max: 100us
cost:
  key: 200us
clients:
  count: 1
  pipeline: 1
  attempt: 2s
  deadline: 3s
bulk:
  keys: 300
  rounds: 4
faults: []
operations: []
