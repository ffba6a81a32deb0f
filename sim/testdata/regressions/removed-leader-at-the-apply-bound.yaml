# Once showed: a leader applied its own removal, reached the bound of a Step, and kept its role until the next one.
# A simulated run. Start it with `lockstep sim --plan FILE`; edit it at will.
version: 1
seed: 4638971139
profile: standard
nodes: 4
spares: 2
safety: 11.763s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 100
  entry_bytes: 2000
  message_bytes: 1
  apply_bytes: 300
  pending: 5
  uncommitted_bytes: 5000
  maintain_steps: 4
  snapshot_entries: 50
  snapshot_bytes: 5000
  tail_entries: 1
  segment_bytes: 65536
  sessions_max: 3
network:
  latency_min: 500us
  latency_max: 20ms
  loss_ppm: 20000
  duplicate_ppm: 20000
  reorder_ppm: 200000
  reorder_max: 5ms
disk:
  sync_min: 100us
  sync_max: 10ms
clients:
  count: 3
  pipeline: 8
  sessions: false
  attempt: 2s
  deadline: 5s
  padding_every: 2
  forward: true
  holders: 5
faults:
  - {at: 0s, for: 11.763s, do: cancel, ppm: 125000}
  - {at: 0s, for: 11.763s, do: break-forward, ppm: 62500}
  - {at: 9.6091s, when: logs-change, after: 29.003ms, for: 476.126ms, do: crash, node: itself}
operations:
  - {at: 3.162196s, client: 1, do: add, node: 5, number: 401}
  - {at: 3.221886s, client: 1, do: delete, key: k7, number: 366}
  - {at: 3.253713s, client: 3, do: get-at, key: k1, target: deposed, number: 250}
  - {at: 3.280126s, client: 2, do: delete, key: k6, number: 277}
  - {at: 3.301639s, client: 2, do: get-stale, key: k3, node: 3, number: 154}
  - {at: 3.411434s, client: 3, do: delete, key: k5, number: 204}
  - {at: 3.439118s, client: 1, do: txn, key: k1, target: leader, number: 331}
  - {at: 3.465626s, client: 1, do: txn, key: k8, target: leader, number: 100}
  - {at: 3.468526s, client: 2, do: txn, key: k2, target: leader, number: 226}
  - {at: 3.509436s, client: 3, do: txn, key: k8, target: leader, number: 368}
  - {at: 3.523327s, client: 3, do: delete, key: k4, target: leader, number: 321}
  - {at: 3.564148s, client: 1, do: get-at, key: k5, target: deposed, number: 223}
  - {at: 3.630497s, client: 2, do: txn, key: k3, number: 127}
  - {at: 3.668791s, client: 3, do: delete-swap, key: k5, number: 183}
  - {at: 3.695611s, client: 3, do: txn, key: k4, target: leader, number: 141}
  - {at: 3.70247s, client: 3, do: delete, key: k3, number: 125}
  - {at: 3.721728s, client: 1, do: txn, key: k5, number: 200}
  - {at: 3.769193s, client: 1, do: put, key: k8, number: 8}
  - {at: 3.783265s, client: 3, do: txn, key: k3, target: leader, number: 89}
  - {at: 3.824897s, client: 3, do: txn, key: k4, number: 393}
  - {at: 3.845784s, client: 2, do: delete, key: k1, target: leader, number: 258}
  - {at: 3.86307s, client: 3, do: txn, key: k2, target: leader, number: 272}
  - {at: 3.950876s, client: 3, do: delete, key: k4, target: leader, number: 235}
  - {at: 4.020061s, client: 2, do: delete-swap, key: k8, target: leader, number: 39}
  - {at: 4.078099s, client: 2, do: put, key: k1, number: 253}
  - {at: 4.154917s, client: 1, do: txn, key: k4, number: 274}
  - {at: 4.162196s, client: 1, do: promote, node: 5, number: 403}
  - {at: 4.217371s, client: 3, do: put, key: k2, target: leader, number: 14}
  - {at: 4.218573s, client: 1, do: get, key: k6, number: 35}
  - {at: 4.255013s, client: 2, do: delete, key: k2, target: leader, number: 61}
  - {at: 4.483342s, client: 2, do: clear, key: k5, number: 15}
  - {at: 4.507624s, client: 2, do: txn, key: k1, number: 38}
  - {at: 4.757635s, client: 1, do: delete, key: k5, target: leader, number: 128}
  - {at: 4.79826s, client: 1, do: delete, key: k5, number: 263}
  - {at: 4.846413s, client: 1, do: delete, key: k7, target: leader, number: 302}
  - {at: 4.892514s, client: 3, do: put-if-absent, key: k1, target: leader, number: 375}
  - {at: 4.913379s, client: 3, do: txn, key: k5, target: leader, number: 187}
  - {at: 4.95685s, client: 1, do: delete, key: k8, target: leader, number: 184}
  - {at: 5.193803s, client: 2, do: put, key: k8, target: leader, number: 362}
  - {at: 5.196869s, client: 2, do: clear, key: k5, target: leader, number: 99}
  - {at: 5.271297s, client: 3, do: put, key: k8, number: 142}
  - {at: 5.289726s, client: 1, do: put, key: k8, number: 275}
  - {at: 5.391747s, client: 2, do: promote, node: 5, number: 405}
  - {at: 5.394618s, client: 3, do: delete, key: k7, target: leader, number: 86}
  - {at: 5.403323s, client: 3, do: txn, key: k2, number: 113}
  - {at: 5.431231s, client: 3, do: txn, key: k8, target: leader, number: 152}
  - {at: 5.540279s, client: 2, do: txn, key: k1, target: leader, number: 28}
  - {at: 5.591875s, client: 3, do: clear, key: k6, target: leader, number: 67}
  - {at: 5.596466s, client: 3, do: delete, key: k3, number: 13}
  - {at: 5.621381s, client: 2, do: put, key: k7, target: leader, number: 82}
  - {at: 5.766728s, client: 1, do: delete, key: k5, target: leader, number: 278}
  - {at: 5.801668s, client: 2, do: promote, node: 5, number: 406}
  - {at: 5.815429s, client: 3, do: clear, key: k2, number: 320}
  - {at: 5.85251s, client: 1, do: put-if-absent, key: k5, number: 72}
  - {at: 5.907284s, client: 1, do: clear, key: k3, number: 261}
  - {at: 6.011528s, client: 1, do: clear, key: k5, target: leader, number: 254}
  - {at: 6.079447s, client: 2, do: put, key: k7, number: 350}
  - {at: 6.086428s, client: 1, do: txn, key: k6, number: 257}
  - {at: 6.138794s, client: 1, do: put, key: k7, target: leader, number: 208}
  - {at: 9.605964s, client: 1, do: txn, key: k5, number: 79}
  - {at: 9.612075s, client: 2, do: clear, key: k5, number: 252}
  - {at: 9.616619s, client: 2, do: put-if-absent, key: k8, number: 384}
  - {at: 9.6191s, client: 3, do: remove, node: 3, number: 407}
  - {at: 9.621274s, client: 2, do: put, key: k4, number: 385}
