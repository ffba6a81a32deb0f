# Once showed: a check that writes go on without a leader whose disk hangs did not allow for a follower that they need, and that catches up one entry at a time.
version: 1
seed: 6513490237
profile: standard
nodes: 3
spares: 2
safety: 49.272s
liveness: 132.4555s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 2
  request_ticks: 20
  entry_commands: 1
  message_bytes: 1
  inflight: 1
  read_retry_ticks: 1
  maintain_steps: 1
  snapshot_entries: 20
  tail_entries: 1
  segment_bytes: 16384
  sessions_max: 8
network:
  latency_min: 500us
  latency_max: 20ms
disk:
  sync_min: 100us
  sync_max: 10ms
clients:
  count: 16
  pipeline: 8
  sessions: true
  attempt: 500ms
  deadline: 5s
  padding: 50
faults:
  - {at: 0s, for: 49.272s, do: cancel, ppm: 125000}
  - {at: 45.57185s, for: 4.2s, do: disk-hang, node: leader}
operations:
  - {at: 33.691205s, client: 15, do: delete, key: k4, number: 185}
  - {at: 33.693263s, client: 3, do: delete, key: k2, number: 292}
  - {at: 33.704171s, client: 4, do: swap, key: k1, number: 117}
  - {at: 33.780701s, client: 1, do: swap, key: k3, number: 399}
  - {at: 33.834816s, client: 4, do: delete-swap, key: k2, target: leader, number: 203}
  - {at: 33.851401s, client: 2, do: delete, key: k3, number: 354}
  - {at: 33.869241s, client: 15, do: get-at, key: k2, target: leader, number: 324}
  - {at: 33.889838s, client: 1, do: delete, key: k1, target: leader, number: 225}
  - {at: 33.899818s, client: 9, do: delete, key: k2, number: 260}
  - {at: 33.920337s, client: 15, do: delete, key: k2, number: 202}
  - {at: 34.007302s, client: 15, do: get-at, key: k3, target: leader, number: 98}
  - {at: 34.013913s, client: 16, do: swap, key: k4, number: 392}
  - {at: 34.263956s, client: 4, do: get-at, key: k3, target: deposed, number: 372}
  - {at: 34.268464s, client: 3, do: get-at, key: k2, target: leader, number: 11}
  - {at: 34.2697s, client: 15, do: get-stale, key: k3, node: 2, number: 279}
  - {at: 34.320042s, client: 8, do: delete, key: k3, number: 61}
  - {at: 34.341788s, client: 5, do: get-stale, key: k4, node: 2, number: 213}
  - {at: 34.389757s, client: 14, do: get-at, key: k2, target: leader, number: 5}
  - {at: 35.104946s, client: 6, do: swap, key: k1, number: 151}
  - {at: 35.225103s, client: 2, do: delete-swap, key: k1, target: leader, number: 87}
  - {at: 35.229743s, client: 13, do: put-if-present, key: k2, target: leader, number: 224}
  - {at: 35.285059s, client: 11, do: put-if-absent, key: k2, number: 231}
  - {at: 35.295809s, client: 14, do: put, key: k4, target: leader, number: 396}
  - {at: 35.318866s, client: 16, do: get, key: k3, number: 95}
  - {at: 35.326559s, client: 2, do: put, key: k1, number: 230}
  - {at: 35.336269s, client: 1, do: delete-swap, key: k3, number: 159}
  - {at: 35.354654s, client: 8, do: get-at, key: k3, target: deposed, number: 385}
  - {at: 35.381644s, client: 16, do: get-at, key: k2, target: deposed, number: 277}
  - {at: 35.3967s, client: 6, do: delete, key: k1, number: 37}
  - {at: 35.418206s, client: 16, do: put, key: k4, target: leader, number: 397}
  - {at: 35.47126s, client: 6, do: put, key: k1, number: 1}
  - {at: 35.484488s, client: 1, do: get-at, key: k1, target: leader, number: 238}
  - {at: 35.488405s, client: 13, do: get-at, key: k2, target: deposed, number: 258}
  - {at: 35.507582s, client: 1, do: put, key: k2, target: leader, number: 182}
  - {at: 35.540068s, client: 15, do: put, key: k2, target: leader, number: 20}
  - {at: 35.555989s, client: 15, do: put-if-absent, key: k4, number: 211}
  - {at: 35.56582s, client: 1, do: delete, key: k2, target: leader, number: 124}
  - {at: 35.732072s, client: 7, do: delete, key: k3, target: leader, number: 298}
  - {at: 35.770568s, client: 15, do: swap, key: k4, target: leader, number: 318}
  - {at: 35.805496s, client: 15, do: put-if-present, key: k1, target: leader, number: 227}
  - {at: 35.890328s, client: 2, do: get-at, key: k2, target: deposed, number: 394}
  - {at: 36.01581s, client: 2, do: get-at, key: k1, target: leader, number: 301}
  - {at: 36.486834s, client: 2, do: put, key: k4, number: 315}
  - {at: 36.49975s, client: 1, do: get-stale, key: k2, node: 5, number: 104}
  - {at: 36.514417s, client: 14, do: put, key: k4, number: 355}
  - {at: 36.522479s, client: 10, do: put-if-present, key: k2, number: 125}
  - {at: 36.522875s, client: 1, do: put, key: k4, target: leader, number: 136}
  - {at: 36.5233s, client: 11, do: swap, key: k1, target: leader, number: 111}
  - {at: 36.525357s, client: 12, do: swap, key: k1, number: 93}
  - {at: 36.526059s, client: 12, do: delete, key: k4, target: leader, number: 255}
  - {at: 36.527691s, client: 4, do: swap, key: k2, number: 147}
  - {at: 36.529059s, client: 14, do: put, key: k2, target: leader, number: 153}
  - {at: 36.529177s, client: 16, do: get-at, key: k2, target: leader, number: 38}
  - {at: 36.531475s, client: 13, do: delete, key: k2, target: leader, number: 177}
  - {at: 36.534548s, client: 16, do: delete, key: k2, number: 252}
  - {at: 36.542605s, client: 3, do: delete-swap, key: k1, number: 196}
  - {at: 36.544104s, client: 7, do: swap, key: k4, target: leader, number: 26}
  - {at: 36.554583s, client: 3, do: get-stale, key: k1, node: 1, number: 135}
  - {at: 36.564032s, client: 1, do: transfer, target: leader, number: 401}
  - {at: 36.567553s, client: 6, do: get-at, key: k4, target: deposed, number: 199}
  - {at: 36.574465s, client: 11, do: put, key: k1, number: 63}
  - {at: 36.581672s, client: 6, do: delete, key: k2, number: 41}
  - {at: 36.601504s, client: 3, do: swap, key: k2, target: leader, number: 358}
  - {at: 36.603293s, client: 13, do: get, key: k1, number: 273}
  - {at: 36.623354s, client: 3, do: get-at, key: k3, target: deposed, number: 59}
  - {at: 36.631615s, client: 14, do: put-if-absent, key: k2, number: 13}
  - {at: 36.734962s, client: 6, do: get-at, key: k2, target: leader, number: 94}
  - {at: 36.739489s, client: 16, do: delete, key: k4, target: leader, number: 282}
  - {at: 36.746978s, client: 5, do: get-at, key: k1, target: deposed, number: 76}
  - {at: 36.747131s, client: 4, do: swap, key: k1, number: 389}
  - {at: 36.74802s, client: 3, do: delete-swap, key: k1, number: 170}
  - {at: 36.75035s, client: 1, do: swap, key: k1, target: leader, number: 43}
  - {at: 36.752622s, client: 2, do: put-if-present, key: k3, number: 280}
  - {at: 36.780322s, client: 8, do: swap, key: k1, number: 242}
  - {at: 36.78994s, client: 11, do: get-at, key: k4, target: deposed, number: 337}
  - {at: 36.796736s, client: 12, do: swap, key: k1, target: leader, number: 12}
  - {at: 36.800317s, client: 2, do: get, key: k1, number: 90}
  - {at: 36.800991s, client: 6, do: put, key: k3, number: 272}
  - {at: 36.804892s, client: 8, do: get-stale, key: k2, node: 1, number: 69}
  - {at: 36.809542s, client: 12, do: swap, key: k2, target: leader, number: 79}
  - {at: 36.810952s, client: 3, do: swap, key: k4, target: leader, number: 363}
  - {at: 36.820283s, client: 6, do: get-at, key: k1, target: leader, number: 256}
  - {at: 36.821749s, client: 5, do: delete, key: k1, number: 311}
  - {at: 36.822547s, client: 11, do: put-if-present, key: k1, number: 108}
  - {at: 36.826668s, client: 1, do: swap, key: k2, target: leader, number: 175}
  - {at: 36.830586s, client: 6, do: get-at, key: k4, target: leader, number: 148}
  - {at: 36.830807s, client: 3, do: swap, key: k3, target: leader, number: 132}
  - {at: 36.832013s, client: 3, do: swap, key: k1, target: leader, number: 173}
  - {at: 36.832675s, client: 9, do: put, key: k3, target: leader, number: 17}
  - {at: 36.835536s, client: 13, do: swap, key: k1, number: 143}
  - {at: 36.841607s, client: 12, do: put-if-present, key: k4, target: leader, number: 160}
  - {at: 36.845219s, client: 8, do: delete, key: k3, target: leader, number: 387}
  - {at: 36.846766s, client: 2, do: delete, key: k1, target: leader, number: 390}
  - {at: 36.847092s, client: 14, do: swap, key: k2, target: leader, number: 115}
  - {at: 36.848172s, client: 11, do: swap, key: k4, number: 229}
  - {at: 36.85424s, client: 11, do: put-if-present, key: k1, number: 300}
  - {at: 36.866737s, client: 16, do: get-at, key: k3, target: deposed, number: 127}
  - {at: 36.883548s, client: 2, do: swap, key: k4, target: leader, number: 200}
  - {at: 36.884097s, client: 6, do: put-if-present, key: k3, number: 250}
  - {at: 36.8883s, client: 9, do: swap, key: k3, target: leader, number: 236}
  - {at: 36.893926s, client: 4, do: get-at, key: k1, target: deposed, number: 261}
  - {at: 36.894769s, client: 9, do: get-stale, key: k4, node: 5, number: 287}
  - {at: 36.905372s, client: 1, do: get-at, key: k3, target: leader, number: 134}
  - {at: 36.912635s, client: 7, do: put, key: k3, number: 364}
  - {at: 36.921778s, client: 4, do: get, key: k2, number: 34}
  - {at: 36.923406s, client: 4, do: get, key: k4, number: 24}
  - {at: 36.927761s, client: 9, do: get-at, key: k2, target: leader, number: 103}
  - {at: 36.928064s, client: 15, do: put-if-absent, key: k4, number: 384}
  - {at: 36.928736s, client: 6, do: get, key: k3, number: 297}
  - {at: 36.944565s, client: 12, do: delete, key: k3, target: leader, number: 353}
  - {at: 36.955016s, client: 15, do: delete, key: k2, number: 167}
  - {at: 36.956657s, client: 11, do: put, key: k2, target: leader, number: 357}
  - {at: 36.961948s, client: 8, do: get, key: k2, number: 92}
  - {at: 36.964195s, client: 12, do: put-if-absent, key: k2, target: leader, number: 321}
  - {at: 36.970142s, client: 1, do: swap, key: k4, number: 88}
  - {at: 36.970399s, client: 14, do: get-at, key: k1, target: deposed, number: 241}
  - {at: 36.971194s, client: 3, do: swap, key: k3, number: 105}
  - {at: 36.972587s, client: 9, do: swap, key: k3, number: 99}
  - {at: 36.974705s, client: 9, do: swap, key: k4, number: 52}
  - {at: 36.976491s, client: 1, do: delete, key: k4, target: leader, number: 395}
  - {at: 36.981658s, client: 10, do: put-if-absent, key: k4, target: leader, number: 239}
  - {at: 36.981874s, client: 15, do: swap, key: k4, number: 85}
  - {at: 36.981972s, client: 15, do: put, key: k1, target: leader, number: 391}
  - {at: 36.985916s, client: 3, do: get-at, key: k2, target: deposed, number: 217}
  - {at: 36.996994s, client: 12, do: swap, key: k2, number: 366}
  - {at: 37.003485s, client: 7, do: delete, key: k2, number: 216}
  - {at: 38.693881s, client: 8, do: put-if-present, key: k4, number: 149}
  - {at: 38.767234s, client: 11, do: put, key: k3, number: 368}
  - {at: 38.856114s, client: 11, do: swap, key: k3, number: 206}
  - {at: 39.622417s, client: 1, do: swap, key: k3, number: 27}
  - {at: 39.661745s, client: 13, do: get, key: k4, number: 190}
  - {at: 39.700081s, client: 14, do: delete-swap, key: k3, number: 171}
  - {at: 39.85202s, client: 15, do: delete, key: k3, number: 276}
  - {at: 41.426011s, client: 6, do: delete, key: k4, number: 221}
  - {at: 41.457791s, client: 1, do: swap, key: k4, number: 233}
  - {at: 41.493101s, client: 10, do: delete-swap, key: k4, number: 218}
  - {at: 41.504448s, client: 3, do: put, key: k4, number: 271}
  - {at: 41.561269s, client: 9, do: delete, key: k3, number: 150}
  - {at: 41.760902s, client: 10, do: swap, key: k4, number: 119}
  - {at: 41.805687s, client: 7, do: put, key: k4, number: 325}
