# Once showed: a node exited before a segment's name was durable, lost power during its recovery, and had a hole in its log.
version: 1
seed: 8300004434
profile: standard
nodes: 3
spares: 1
safety: 6.182s
liveness: 30.13522s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 20
  entry_bytes: 2000
  entry_commands: 1
  message_bytes: 300
  inflight: 8
  inflight_bytes: 300
  apply_bytes: 1
  appends_inflight: 2
  uncommitted_bytes: 5000
  maintain_steps: 4
  snapshot_entries: 20
  snapshot_bytes: 500
  tail_entries: 1000
  segment_bytes: 1024
  sessions_max: 8
network:
  latency_min: 500us
  latency_max: 1ms
  loss_ppm: 1000
  ordered: true
disk:
  sync_min: 100us
  sync_max: 2ms
cost:
  key: 2us
  event: 2us
  kib: 1us
clients:
  count: 16
  pipeline: 8
  sessions: true
  attempt: 2s
  deadline: 3s
  padding: 1000
  padding_every: 3
  doubling: true
faults:
  - {at: 0s, for: 12s, do: drift, node: "1", ppm: 60000}
  - {at: 0s, for: 12s, do: drift, node: "2", ppm: 60000}
  - {at: 0s, for: 12s, do: drift, node: "3", ppm: 60000}
  - {at: 0s, for: 12s, do: late, ppm: 250000, latency: 30ms}
  - {at: 0s, for: 12s, do: cancel, ppm: 125000}
  - {at: 2.6249s, for: 913.636ms, do: disk-slow, node: "3", latency: 77.478ms}
  - {at: 2.641158s, for: 5.666138s, do: disk-error, node: "3", op: sync, nth: 1}
  - {at: 2.708965s, for: 157.253ms, do: deaf, node: leader}
  - {at: 3.675745s, for: 5.138516s, do: disk-error, node: leader, op: syncdir, nth: 1}
  - {at: 5.141517s, for: 900ms, do: crash-at, node: "1", op: syncdir, nth: 3}
operations:
  - {at: 815.359ms, client: 2, do: put, key: k2, number: 32}
  - {at: 1.813212s, client: 8, do: delete-swap, key: k2, number: 29}
  - {at: 2.367294s, client: 6, do: put, key: k1, number: 27}
  - {at: 2.629868s, client: 12, do: get-at, key: k1, node: 3, number: 75}
  - {at: 2.634773s, client: 11, do: delete, key: k2, number: 106}
  - {at: 2.661391s, client: 3, do: get-at, key: k1, node: 3, number: 105}
  - {at: 2.665073s, client: 7, do: txn, key: k2, number: 45}
  - {at: 2.668283s, client: 6, do: txn, key: k2, number: 9}
  - {at: 2.704517s, client: 16, do: get-at, key: k2, node: 3, number: 36}
  - {at: 2.731573s, client: 13, do: list, key: k2, number: 44}
  - {at: 2.741694s, client: 4, do: put, key: k2, number: 73}
  - {at: 2.74264s, client: 5, do: put, key: k2, number: 98}
  - {at: 2.756332s, client: 9, do: put-if-absent, key: k2, target: leader, number: 18}
  - {at: 2.787466s, client: 12, do: txn, key: k2, number: 30}
  - {at: 2.795831s, client: 9, do: put-if-absent, key: k2, number: 74}
  - {at: 2.81988s, client: 7, do: get-at, key: k1, node: 1, number: 51}
  - {at: 2.820935s, client: 14, do: put-if-present, key: k1, number: 8}
  - {at: 2.901043s, client: 9, do: delete, key: k2, number: 70}
  - {at: 2.906962s, client: 7, do: put-if-absent, key: k2, target: leader, number: 59}
  - {at: 2.916099s, client: 7, do: delete, key: k1, number: 83}
  - {at: 2.918572s, client: 13, do: delete-swap, key: k1, number: 71}
  - {at: 2.937316s, client: 15, do: put-if-absent, key: k2, target: leader, number: 42}
  - {at: 2.942508s, client: 12, do: put-if-absent, key: k1, number: 13}
  - {at: 2.945894s, client: 4, do: put-if-absent, key: k2, number: 77}
  - {at: 2.961227s, client: 13, do: put, key: k1, target: leader, number: 47}
  - {at: 2.992522s, client: 16, do: delete, key: k1, target: leader, number: 48}
  - {at: 2.995184s, client: 5, do: put, key: k2, target: leader, number: 40}
  - {at: 3.00234s, client: 8, do: put, key: k1, target: leader, number: 104}
  - {at: 3.006633s, client: 12, do: put, key: k2, target: leader, number: 33}
  - {at: 3.010663s, client: 3, do: put, key: k1, number: 79}
  - {at: 3.032447s, client: 11, do: put, key: k1, target: leader, number: 37}
  - {at: 3.038997s, client: 11, do: delete, key: k1, target: leader, number: 17}
  - {at: 3.043877s, client: 15, do: delete-swap, key: k2, target: leader, number: 58}
  - {at: 3.097491s, client: 1, do: delete, key: k1, number: 76}
  - {at: 3.108438s, client: 16, do: put, key: k1, number: 12}
  - {at: 3.177814s, client: 13, do: put, key: k2, number: 82}
  - {at: 3.229998s, client: 10, do: put, key: k1, target: leader, number: 78}
  - {at: 3.235118s, client: 11, do: put-if-absent, key: k1, number: 20}
  - {at: 3.252253s, client: 10, do: get-at, key: k2, node: 3, number: 100}
  - {at: 3.252662s, client: 11, do: get-at, key: k1, node: 3, number: 99}
  - {at: 3.260746s, client: 7, do: get-at, key: k2, node: 3, number: 97}
  - {at: 3.311499s, client: 4, do: txn, key: k1, number: 107}
  - {at: 3.323468s, client: 5, do: put-if-absent, key: k1, target: leader, number: 67}
  - {at: 3.327634s, client: 4, do: put, key: k2, number: 69}
  - {at: 3.442578s, client: 12, do: delete, key: k2, number: 66}
  - {at: 3.449991s, client: 13, do: delete, key: k2, number: 108}
  - {at: 3.46213s, client: 4, do: put, key: k1, number: 62}
  - {at: 3.47796s, client: 2, do: get-at, key: k2, node: 3, number: 28}
  - {at: 3.516024s, client: 9, do: put, key: k2, number: 14}
  - {at: 3.668278s, client: 16, do: put-if-absent, key: k2, number: 96}
