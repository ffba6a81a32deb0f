# A delayed greeting from a wiped founding node makes n2 mark its new directory as lost. The others
# have recorded that directory and found the cluster with it, so n2 counts as a lost member.
version: 1
seed: 749649899
profile: standard
nodes: 3
safety: 1.68015s
liveness: 66.4095s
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
  reorder_ppm: 14062
  reorder_max: 500ms
disk:
  sync_min: 1ms
  sync_max: 1ms
peers:
  found: true
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 3s
replacement: automatic
faults:
  - {at: 100ms, do: wipe, node: "1", beyond: true}
  - {at: 100ms, do: wipe, node: "2", beyond: true}
  - {at: 100ms, do: wipe, node: "3", beyond: true}
operations: []
