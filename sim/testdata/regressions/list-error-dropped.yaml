# With the bug list-error-dropped of sim/bugs (a node without an identity file takes a failed
# listing of its log for an empty log) this run fails the check "rot".
version: 1
seed: 4000000002683
profile: standard
nodes: 3
spares: 1
safety: 7.034s
liveness: 43.926s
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
  latency_max: 20ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 2ms
peers:
  found: true
clients:
  count: 14
  pipeline: 4
  sessions: true
  attempt: 500ms
  deadline: 3s
replacement: automatic
faults:
  - {at: 1.3s, do: crash, node: "2"}
  - {at: 2.44856s, do: crash-all}
  - {at: 5.393553s, do: crash-all}
  - {at: 5.832s, do: rot, node: any, part: snapshot}
  - {at: 6.2s, for: 843ms, do: disk-error, node: "1", op: read, nth: 41}
  - {at: 6.37s, do: crash, node: "1"}
  - {at: 6.88s, do: stop, node: "2"}
  - {at: 7.028588s, do: damage-file, node: "1", part: missing}
operations:
  - {at: 1.02s, client: 14, do: get, key: k1, number: 1}
  - {at: 2.85s, client: 14, do: get, key: k1, number: 2}
  - {at: 3.9s, client: 11, do: get, key: k1, number: 3}
  - {at: 4.58s, client: 10, do: delete, key: k1, number: 4}
  - {at: 4.9s, client: 2, do: delete, key: k1, number: 5}
  - {at: 5.314s, client: 4, do: put, key: k1, number: 6}
