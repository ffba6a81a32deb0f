# With the bug reply-packet-unbounded of sim/bugs (all replies to forwarded requests go into one packet)
# this run fails the check "bounds".
version: 1
seed: 32
profile: standard
nodes: 4
safety: 14s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  avoid_slow_nodes: true
  knobs:
    forward_packet_bytes: 6
network:
  latency_min: 500us
  latency_max: 20ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 1
  pipeline: 1
  sessions: false
  attempt: 2s
  deadline: 2s
  forward: true
  watchers: 3
faults:
  - {at: 415ms, for: 46ms, do: late, ppm: 250000, latency: 30ms}
  - {at: 358.372ms, for: 2.009062s, do: disk-slow, node: "1", latency: 107.264ms}
  - {at: 358.372ms, for: 2.009062s, do: disk-slow, node: "2", latency: 30.399ms}
  - {at: 358.372ms, for: 2.009062s, do: disk-slow, node: "3", latency: 45.511ms}
operations:
  - {at: 624.648ms, client: 1, do: swap, key: .., number: 68}
