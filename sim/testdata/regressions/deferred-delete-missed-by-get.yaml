# With the bug deferred-delete-missed-by-get of sim/bugs (a get returns a key that a large delete has removed, until the key has its tombstone)
# this run fails the check "replay".
version: 1
seed: 109
profile: standard
nodes: 1
safety: 1.935s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  maintain_steps: 1
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  knobs:
    catch_up_keys: 1
    delete_batch_keys: 1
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
  attempt: 500ms
  deadline: 3s
bulk:
  keys: 8
  rounds: 10
faults: []
operations: []
