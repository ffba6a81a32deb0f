# A leader whose disk hung could not apply a removal, still counted the removed voter, and stayed
# leader, although the others were a quorum of the new members.
# A simulated run. Start it with `lockstep sim --plan FILE`; edit it at will.
version: 1
seed: 7003715
profile: standard
nodes: 3
spares: 1
safety: 762ms
liveness: 30.09416s
node:
  tick: 100ms
  election_ticks: 5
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
  deadline: 6s
faults:
  - {at: 700ms, do: disk-hang, node: "2", stays: true}
operations:
  - {at: 500ms, client: 1, do: add, node: 4, number: 1}
  - {at: 620ms, client: 1, do: promote, node: 4, number: 2}
  - {at: 800ms, client: 1, do: remove, node: 4, number: 3}
