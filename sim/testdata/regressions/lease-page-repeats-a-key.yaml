# With the bug lease-page-repeats-a-key of sim/bugs (the next page of a lease's keys begins with the last key of the previous page)
# this run fails the check "command".
version: 1
seed: 15
profile: standard
nodes: 1
safety: 1.661s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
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
  attempt: 500ms
  deadline: 3s
  holders: 1
faults: []
operations:
  - {at: 1.66s, client: 1, do: command, number: 1, form: leases}
