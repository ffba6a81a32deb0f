# Once showed: a false alarm. Leadership was offered to a member that had all entries before its directory was wiped.
version: 1
seed: 2089882322
profile: etcd
nodes: 2
spares: 1
safety: 60s
liveness: 64.3s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 100
  entry_commands: 1
  inflight: 8
  apply_bytes: 300
  appends_inflight: 1
  maintain_steps: 1
  snapshot_entries: 100
  snapshot_bytes: 500
  tail_entries: 50
  segment_bytes: 4096
  history_bytes: 2000
network:
  latency_min: 50us
  latency_max: 5ms
  loss_ppm: 20000
  reorder_ppm: 200000
  reorder_max: 50ms
disk:
  sync_min: 100us
  sync_max: 10ms
clients:
  count: 8
  pipeline: 8
  sessions: true
  attempt: 2s
  deadline: 5s
  padding: 50
  padding_every: 2
  forward: true
  watchers: 3
  controllers: 1
  etcd_watchers: 1
faults:
  - {at: 0s, for: 60s, do: cancel, ppm: 125000}
  - {at: 0s, for: 60s, do: break-forward, ppm: 62500}
  - {at: 5.093597s, when: commits-change, after: 447.574ms, for: 517.804ms, do: crash, node: leader}
  - {at: 5.276657s, when: logs-change, after: 62.535ms, for: 991.793ms, do: busy, node: itself}
  - {at: 13.720151s, when: logs-change, after: 4.125ms, for: 439.755ms, do: one-way, node: itself}
  - {at: 13.730151s, when: commits-change, for: 76.278ms, do: wipe, node: "3"}
  - {at: 13.730151s, when: commits-change, for: 208.597ms, do: busy, node: itself}
operations:
  - {at: 5.772189s, client: 7, do: get-at, key: k1, target: leader, number: 352}
  - {at: 5.772762s, client: 3, do: put, key: k1, target: leader, number: 194}
  - {at: 5.77311s, client: 1, do: swap, key: k1, target: leader, number: 361}
  - {at: 5.773826s, client: 6, do: put, key: k1, number: 73}
  - {at: 5.774665s, client: 3, do: delete, key: k1, number: 216}
  - {at: 5.775932s, client: 2, do: get, key: k2, number: 342}
  - {at: 5.77608s, client: 4, do: clear, key: k1, number: 59}
  - {at: 5.777202s, client: 8, do: get-at, key: k2, target: leader, number: 299}
  - {at: 5.777443s, client: 3, do: put-if-present, key: k1, number: 396}
  - {at: 5.777674s, client: 8, do: get, key: k2, number: 367}
  - {at: 5.777752s, client: 8, do: get-at, key: k1, target: deposed, number: 18}
  - {at: 5.778761s, client: 2, do: get-at, key: k1, target: deposed, number: 318}
  - {at: 5.779086s, client: 7, do: get, key: k2, number: 292}
  - {at: 5.779524s, client: 3, do: get-at, key: k2, target: deposed, number: 148}
  - {at: 5.78094s, client: 2, do: get, key: k1, number: 80}
  - {at: 5.780976s, client: 1, do: list, key: k2, number: 316}
  - {at: 5.781878s, client: 2, do: get, key: k1, number: 70}
  - {at: 5.784583s, client: 3, do: put, key: k2, number: 168}
  - {at: 5.78537s, client: 2, do: delete, key: k1, target: leader, number: 399}
  - {at: 5.78632s, client: 6, do: add, node: 3, number: 402}
  - {at: 5.786874s, client: 4, do: get-at, key: k2, target: leader, number: 130}
  - {at: 5.788011s, client: 4, do: get-at, key: k2, target: deposed, number: 175}
  - {at: 5.788539s, client: 3, do: get, key: k2, number: 171}
  - {at: 5.789798s, client: 2, do: get, key: k1, number: 315}
  - {at: 5.790145s, client: 5, do: txn, key: k1, number: 163}
  - {at: 5.790649s, client: 3, do: swap, key: k2, number: 397}
  - {at: 5.790812s, client: 6, do: get, key: k2, number: 30}
  - {at: 5.791253s, client: 3, do: get-at, key: k2, target: deposed, number: 97}
  - {at: 5.791788s, client: 2, do: list, key: k1, number: 2}
  - {at: 5.792045s, client: 1, do: list, key: k1, number: 394}
  - {at: 5.792416s, client: 7, do: list, key: k1, number: 366}
  - {at: 5.792993s, client: 4, do: delete, key: k2, target: leader, number: 263}
  - {at: 5.807708s, client: 5, do: get-at, key: k1, target: deposed, number: 119}
  - {at: 5.808556s, client: 4, do: get, key: k1, number: 140}
  - {at: 5.809249s, client: 3, do: get-at, key: k1, target: deposed, number: 368}
  - {at: 5.810094s, client: 1, do: list, key: k1, number: 87}
  - {at: 5.810523s, client: 1, do: get-at, key: k1, target: leader, number: 228}
  - {at: 5.811368s, client: 3, do: get-at, key: k2, target: deposed, number: 75}
  - {at: 5.814476s, client: 5, do: txn, key: k2, target: leader, number: 335}
  - {at: 5.814726s, client: 7, do: put, key: k1, number: 7}
  - {at: 5.81592s, client: 6, do: get-at, key: k1, target: leader, number: 105}
  - {at: 5.816371s, client: 6, do: get-at, key: k1, target: deposed, number: 374}
  - {at: 5.818964s, client: 2, do: put-if-present, key: k1, target: leader, number: 120}
  - {at: 5.819701s, client: 1, do: get, key: k1, number: 11}
  - {at: 5.820811s, client: 7, do: get-at, key: k2, target: deposed, number: 375}
  - {at: 5.820913s, client: 6, do: delete, key: k2, target: leader, number: 179}
  - {at: 5.822073s, client: 6, do: get-at, key: k2, target: leader, number: 128}
  - {at: 5.822111s, client: 8, do: get-at, key: k1, target: deposed, number: 116}
  - {at: 5.824989s, client: 3, do: get-at, key: k2, target: deposed, number: 79}
  - {at: 5.825075s, client: 6, do: put, key: k2, number: 308}
  - {at: 5.826677s, client: 4, do: delete, key: k1, number: 21}
  - {at: 5.826856s, client: 4, do: get-at, key: k2, target: leader, number: 212}
  - {at: 5.82771s, client: 5, do: get-at, key: k2, target: deposed, number: 39}
  - {at: 5.827927s, client: 7, do: txn, key: k1, number: 291}
  - {at: 5.828416s, client: 3, do: get, key: k2, number: 188}
  - {at: 5.829095s, client: 1, do: txn, key: k1, number: 182}
  - {at: 5.82919s, client: 7, do: delete, key: k1, target: leader, number: 71}
  - {at: 5.829387s, client: 1, do: list, key: k1, number: 66}
  - {at: 5.830132s, client: 3, do: get-at, key: k1, target: deposed, number: 385}
  - {at: 5.830453s, client: 4, do: get-at, key: k1, target: deposed, number: 266}
  - {at: 5.831864s, client: 7, do: get-at, key: k2, target: deposed, number: 72}
  - {at: 5.836287s, client: 2, do: get-at, key: k2, target: leader, number: 250}
  - {at: 5.837792s, client: 1, do: get-stale, key: k1, node: 1, number: 270}
  - {at: 5.838554s, client: 8, do: put, key: k1, number: 191}
  - {at: 5.844386s, client: 5, do: get-at, key: k2, target: deposed, number: 195}
  - {at: 5.844923s, client: 6, do: list, key: k2, number: 132}
  - {at: 5.846951s, client: 4, do: get-at, key: k1, target: leader, number: 317}
  - {at: 5.853632s, client: 6, do: swap, key: k2, target: leader, number: 254}
  - {at: 5.85623s, client: 2, do: get-at, key: k1, target: leader, number: 134}
  - {at: 5.856628s, client: 5, do: get-at, key: k2, node: 3, number: 337}
  - {at: 5.857698s, client: 8, do: get-at, key: k2, target: leader, number: 280}
  - {at: 5.857989s, client: 7, do: get-at, key: k1, target: leader, number: 333}
  - {at: 5.859057s, client: 4, do: swap, key: k1, target: leader, number: 364}
  - {at: 5.860078s, client: 6, do: get-at, key: k1, target: deposed, number: 208}
  - {at: 5.865753s, client: 3, do: put, key: k1, target: leader, number: 177}
  - {at: 6.528659s, client: 3, do: transfer, number: 401}
  - {at: 6.78632s, client: 3, do: promote, node: 3, number: 403}
  - {at: 7.002491s, client: 6, do: promote, node: 3, number: 404}
  - {at: 7.53082s, client: 8, do: promote, node: 3, number: 405}
  - {at: 7.785372s, client: 6, do: promote, node: 3, number: 406}
  - {at: 13.730151s, client: 5, do: remove, node: 3, number: 408}
  - {at: 13.958841s, client: 8, do: transfer, number: 407}
  - {at: 18.503816s, client: 7, do: get-at, key: k2, target: leader, number: 149}
  - {at: 18.506675s, client: 4, do: get-at, key: k1, target: deposed, number: 224}
  - {at: 18.508685s, client: 5, do: get-at, key: k1, target: leader, number: 6}
  - {at: 18.523819s, client: 2, do: list, key: k2, number: 164}
  - {at: 18.524961s, client: 8, do: get-at, key: k2, target: deposed, number: 110}
  - {at: 18.529404s, client: 8, do: swap, key: k2, target: leader, number: 304}
  - {at: 18.534103s, client: 4, do: get-at, key: k1, target: leader, number: 347}
