# With the bug read-refused-during-round of sim/bugs (a node refuses a read as overloaded while another waits for its read index)
# this run fails the check "promptness".
version: 1
seed: 9
profile: standard
nodes: 2
safety: 0s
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
  latency_max: 5ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 2
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 6s
faults: []
operations:
  - {at: 2.2s, client: 2, do: get, key: k1, number: 1}
  - {at: 2.2s, client: 1, do: get, key: k1, number: 2}
