# Once showed: a second transfer reported a damaged snapshot after it was replaced, and the leader gave up the new one for 200 ticks.
# Shrunk from seed 2836992099 (standard): fails with service: n4 has applied 0, and 8 was committed 4.0 s ago, since when nothing disturbs it
# A simulated run. Start it with `lockstep sim --plan FILE`; edit it at will.
version: 1
seed: 2836992099
profile: standard
nodes: 3
spares: 2
safety: 37.98267s
liveness: 1s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 2
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
network:
  latency_min: 500us
  latency_max: 20ms
  reorder_ppm: 200000
  reorder_max: 50ms
disk:
  sync_min: 100us
  sync_max: 2ms
clients:
  count: 1
  pipeline: 2
  sessions: true
  attempt: 2s
  deadline: 5s
faults:
  - {at: 352ms, for: 10.199138s, do: no-descriptors, node: "2"}
  - {at: 8.468654s, for: 3.75s, do: rolling}
  - {at: 32.22540085s, do: snapshot-rots, node: "1"}
  - {at: 16.868139s, do: disk-fluctuates, node: "1", period: 2.018032s}
  - {at: 18.319442s, for: 2.583664s, do: disk-fluctuates, node: "3", period: 888.758ms}
operations:
  - {at: 7.329792s, client: 1, do: put, key: k1, number: 1}
  - {at: 32.106618s, client: 1, do: add, node: 4, number: 2}
  - {at: 32.106618s, client: 1, do: add, node: 5, number: 3}
