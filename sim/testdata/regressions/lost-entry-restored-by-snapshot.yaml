# Once showed: a former leader's heartbeat stopped a node permanently for a lost entry, while the snapshot that restored it was being made durable.
version: 1
seed: 115227467
profile: etcd
nodes: 6
safety: 52.01s
liveness: 130s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 2
  request_ticks: 50
  entry_bytes: 200
  message_bytes: 1
  apply_bytes: 1
  appends_inflight: 1
  pending: 2
  snapshot_entries: 5
  tail_entries: 1
  segment_bytes: 4096
  sessions_max: 8
  lease_reads: true
network:
  latency_min: 500us
  latency_max: 1ms
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 5
  pipeline: 2
  sessions: true
  attempt: 500ms
  deadline: 10s
  padding: 65536
  padding_every: 50
  holders: 5
  controllers: 1
  etcd_watchers: 1
faults:
  - {at: 0s, for: 52.01s, do: cancel, ppm: 125000}
  - {at: 0s, for: 60s, do: drift, node: "1", ppm: 60000}
  - {at: 0s, for: 60s, do: drift, node: "2", ppm: 60000}
  - {at: 0s, for: 60s, do: drift, node: "3", ppm: 60000}
  - {at: 0s, for: 60s, do: drift, node: "4", ppm: 60000}
  - {at: 0s, for: 60s, do: drift, node: "5", ppm: 60000}
  - {at: 0s, for: 60s, do: drift, node: "6", ppm: 60000}
  - {at: 386.158ms, for: 6.474539s, do: disk-error, node: any, op: remove, nth: 9}
  - {at: 2.698983s, for: 97.164ms, do: disk-hang, node: follower}
  - {at: 3.696824s, for: 3.807858s, do: ring}
  - {at: 4.245598s, for: 5.001795s, do: suspend, node: "1"}
  - {at: 5.262553s, for: 3.779667s, do: one-way, node: "5", peer: "4"}
  - {at: 12.332908s, for: 4.972563s, do: stop, node: "5"}
  - {at: 15.332908s, for: 1.972563s, do: rot, node: "5", part: end}
  - {at: 18.532488s, for: 1.702596s, do: clog, node: rising, peer: "6"}
  - {at: 21.035989s, for: 5.062637s, do: crash-at, node: leader, op: sync, nth: 1}
  - {at: 24.453357s, for: 1.289501s, do: disk-full, node: any}
  - {at: 25.634101s, for: 1.719173s, do: freeze, node: leader}
  - {at: 27.190465s, for: 69.931ms, do: pause, node: any}
  - {at: 29.65044s, for: 1.812823s, do: clog, node: leader}
  - {at: 42.430283s, for: 732.081ms, do: pause, node: any}
  - {at: 43.154205s, for: 8.730137s, do: rot, node: "4", part: end}
  - {at: 48.505556s, when: starts, for: 1.929576s, do: busy, node: leader}
  - {at: 49.72419s, for: 332.651ms, do: rot, node: follower, part: end}
operations:
  - {at: 114.317ms, client: 2, do: put, key: /, number: 177}
  - {at: 117.387ms, client: 5, do: delete, key: /, number: 391}
  - {at: 224.394ms, client: 2, do: delete, key: /, number: 42}
  - {at: 257.08ms, client: 3, do: delete, key: /, number: 213}
  - {at: 458.65ms, client: 5, do: put, key: /, number: 187}
  - {at: 605.832ms, client: 3, do: put, key: /, number: 15}
  - {at: 800.636ms, client: 3, do: get, key: /, number: 122}
  - {at: 934.358ms, client: 5, do: put, key: /, number: 178}
  - {at: 1.030334s, client: 1, do: delete, key: /, number: 395}
  - {at: 1.062938s, client: 4, do: put, key: /, number: 388}
  - {at: 1.311468s, client: 2, do: put, key: /, number: 341}
  - {at: 1.32711s, client: 5, do: put, key: /, number: 29}
  - {at: 1.328862s, client: 4, do: put, key: /, number: 359}
  - {at: 1.511412s, client: 2, do: delete, key: /, number: 282}
  - {at: 1.590976s, client: 5, do: list, key: /, number: 25}
  - {at: 1.684084s, client: 4, do: put, key: /, number: 324}
  - {at: 1.69891s, client: 3, do: delete, key: /, number: 243}
  - {at: 1.705813s, client: 5, do: get, key: /, number: 248}
  - {at: 1.728911s, client: 5, do: delete, key: /, number: 144}
  - {at: 1.744618s, client: 3, do: put, key: /, number: 61}
  - {at: 2.187577s, client: 5, do: get, key: /, number: 56}
  - {at: 2.320234s, client: 5, do: delete, key: /, number: 32}
  - {at: 2.508288s, client: 3, do: put, key: /, number: 192}
  - {at: 2.613665s, client: 3, do: delete, key: /, number: 36}
  - {at: 2.639393s, client: 3, do: delete, key: /, number: 129}
  - {at: 2.786516s, client: 2, do: put, key: /, number: 88}
  - {at: 3.222856s, client: 1, do: put, key: /, number: 167}
  - {at: 3.321125s, client: 1, do: put, key: /, number: 313}
  - {at: 4.253653s, client: 4, do: delete, key: /, number: 86}
  - {at: 4.515412s, client: 4, do: delete, key: /, number: 97}
  - {at: 4.539045s, client: 5, do: list, key: /, number: 55}
  - {at: 4.6175s, client: 3, do: clear, key: /, number: 387}
  - {at: 4.662365s, client: 3, do: put, key: /, number: 353}
  - {at: 4.786007s, client: 4, do: put, key: /, number: 100}
  - {at: 4.841192s, client: 2, do: put, key: /, number: 80}
  - {at: 4.988222s, client: 3, do: put, key: /, number: 134}
  - {at: 5.162913s, client: 5, do: put, key: /, number: 219}
  - {at: 5.598195s, client: 2, do: put, key: /, number: 206}
  - {at: 5.833277s, client: 1, do: get, key: /, number: 250}
  - {at: 5.892425s, client: 2, do: put, key: /, number: 163}
  - {at: 6.007457s, client: 1, do: put, key: /, number: 38}
  - {at: 6.402315s, client: 1, do: delete, key: /, number: 281}
  - {at: 6.595093s, client: 3, do: delete, key: /, number: 360}
  - {at: 6.722951s, client: 3, do: put, key: /, number: 31}
  - {at: 6.807217s, client: 2, do: put-if-present, key: /, number: 82}
  - {at: 7.095074s, client: 4, do: put, key: /, number: 60}
  - {at: 7.176853s, client: 1, do: get, key: /, number: 145}
  - {at: 7.272242s, client: 5, do: get, key: /, number: 294}
  - {at: 7.281737s, client: 1, do: put, key: /, number: 19}
  - {at: 7.316436s, client: 1, do: get, key: /, number: 87}
  - {at: 7.350814s, client: 3, do: txn, key: /, number: 172}
  - {at: 7.575055s, client: 2, do: put-if-absent, key: /, number: 210}
  - {at: 7.798292s, client: 4, do: put-if-absent, key: /, number: 85}
  - {at: 7.900815s, client: 4, do: put, key: /, number: 229}
  - {at: 7.995945s, client: 1, do: clear, key: /, number: 244}
  - {at: 8.002864s, client: 2, do: get, key: /, number: 162}
  - {at: 8.244447s, client: 4, do: put, key: /, number: 348}
  - {at: 8.496323s, client: 2, do: clear, key: /, number: 379}
  - {at: 8.806775s, client: 2, do: put, key: /, number: 253}
  - {at: 8.904299s, client: 2, do: get, key: /, number: 375}
  - {at: 8.934648s, client: 4, do: txn, key: /, number: 368}
  - {at: 9.003872s, client: 2, do: delete, key: /, number: 168}
  - {at: 9.012562s, client: 3, do: put, key: /, number: 220}
  - {at: 9.063585s, client: 5, do: delete, key: /, number: 384}
  - {at: 9.270086s, client: 2, do: put, key: /, number: 376}
  - {at: 9.623135s, client: 5, do: put, key: /, number: 345}
  - {at: 9.998334s, client: 4, do: put, key: /, number: 104}
  - {at: 10.145506s, client: 2, do: list, key: /, number: 149}
  - {at: 10.306995s, client: 4, do: put, key: /, number: 183}
  - {at: 10.417085s, client: 2, do: delete, key: /, number: 361}
  - {at: 10.492511s, client: 2, do: delete, key: /, number: 4}
  - {at: 10.529087s, client: 5, do: put, key: /, number: 138}
  - {at: 10.988695s, client: 2, do: get, key: /, number: 74}
  - {at: 11.046725s, client: 2, do: put, key: /, number: 24}
  - {at: 11.094893s, client: 1, do: get, key: /, number: 37}
  - {at: 11.169789s, client: 5, do: put, key: /, number: 166}
  - {at: 11.268408s, client: 3, do: put-if-present, key: /, number: 349}
  - {at: 11.296398s, client: 2, do: txn, key: /, number: 275}
  - {at: 11.441155s, client: 3, do: put, key: /, number: 295}
  - {at: 11.604136s, client: 1, do: delete, key: /, number: 17}
  - {at: 12.049934s, client: 2, do: put, key: /, number: 358}
  - {at: 12.153683s, client: 5, do: put, key: /, number: 201}
  - {at: 12.290321s, client: 1, do: put, key: /, number: 330}
  - {at: 12.345161s, client: 3, do: put, key: /, number: 221}
  - {at: 12.47743s, client: 4, do: put, key: /, number: 263}
  - {at: 12.648044s, client: 4, do: put, key: /, number: 245}
  - {at: 12.73443s, client: 4, do: put, key: /, number: 357}
  - {at: 12.980153s, client: 1, do: put-if-absent, key: /, number: 107}
  - {at: 13.011734s, client: 4, do: delete, key: /, number: 169}
  - {at: 13.530338s, client: 3, do: get, key: /, number: 22}
  - {at: 13.622814s, client: 1, do: delete, key: /, number: 33}
  - {at: 13.713615s, client: 1, do: put, key: /, number: 99}
  - {at: 13.71551s, client: 3, do: put, key: /, number: 84}
  - {at: 14.079136s, client: 3, do: delete, key: /, number: 121}
  - {at: 14.355472s, client: 5, do: put, key: /, number: 16}
  - {at: 14.413646s, client: 4, do: list, key: /, number: 335}
  - {at: 14.498753s, client: 3, do: put, key: /, number: 344}
  - {at: 14.673039s, client: 4, do: delete, key: /, number: 394}
  - {at: 14.879309s, client: 3, do: put, key: /, number: 338}
  - {at: 15.148701s, client: 1, do: put, key: /, number: 378}
  - {at: 15.308143s, client: 1, do: clear, key: /, number: 234}
  - {at: 15.509835s, client: 4, do: get, key: /, number: 260}
  - {at: 15.549957s, client: 2, do: delete, key: /, number: 266}
  - {at: 15.583294s, client: 4, do: delete, key: /, number: 350}
  - {at: 16.028831s, client: 1, do: put, key: /, number: 136}
  - {at: 16.097352s, client: 5, do: delete, key: /, number: 34}
  - {at: 16.173293s, client: 2, do: put, key: /, number: 65}
  - {at: 16.385527s, client: 2, do: put-if-absent, key: /, number: 270}
  - {at: 16.571168s, client: 2, do: get, key: /, number: 380}
  - {at: 16.584206s, client: 4, do: delete, key: /, number: 373}
  - {at: 16.699317s, client: 4, do: get, key: /, number: 205}
  - {at: 16.784156s, client: 3, do: get, key: /, number: 298}
  - {at: 16.8885s, client: 2, do: clear, key: /, number: 239}
  - {at: 16.889075s, client: 1, do: put, key: /, number: 62}
  - {at: 16.920444s, client: 2, do: put-if-present, key: /, number: 73}
  - {at: 16.949818s, client: 2, do: put, key: /, number: 190}
  - {at: 16.993572s, client: 5, do: delete, key: /, number: 76}
  - {at: 17.177911s, client: 2, do: put-if-absent, key: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx, number: 385}
  - {at: 17.273798s, client: 4, do: put, key: /, number: 377}
  - {at: 17.427953s, client: 4, do: get, key: /, number: 68}
  - {at: 17.510841s, client: 2, do: put, key: /, number: 127}
  - {at: 17.981972s, client: 3, do: put, key: /, number: 321}
  - {at: 18.114282s, client: 3, do: put, key: /, number: 291}
  - {at: 18.146222s, client: 1, do: put-if-absent, key: /, number: 6}
  - {at: 18.621638s, client: 3, do: put, key: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx, number: 156}
  - {at: 18.630178s, client: 4, do: put, key: /, number: 204}
  - {at: 18.699255s, client: 3, do: put-if-absent, key: /, number: 363}
  - {at: 18.712144s, client: 5, do: put, key: /, number: 203}
  - {at: 18.986223s, client: 3, do: put, key: /, number: 13}
  - {at: 19.127912s, client: 5, do: put-if-absent, key: /, number: 255}
  - {at: 19.153677s, client: 2, do: put, key: /, number: 365}
  - {at: 19.235621s, client: 1, do: put-if-absent, key: /, number: 125}
  - {at: 19.487527s, client: 2, do: get, key: /, number: 323}
  - {at: 19.711689s, client: 1, do: put, key: /, number: 39}
  - {at: 19.714742s, client: 5, do: put, key: /, number: 164}
  - {at: 20.229402s, client: 3, do: put, key: /, number: 346}
  - {at: 20.229467s, client: 5, do: put, key: /, number: 251}
  - {at: 20.265363s, client: 2, do: put, key: /, number: 52}
  - {at: 20.434551s, client: 2, do: put, key: /, number: 116}
  - {at: 20.509145s, client: 1, do: list, key: /, number: 269}
  - {at: 20.665062s, client: 3, do: put-if-absent, key: /, number: 308}
  - {at: 20.710523s, client: 1, do: put, key: /, number: 78}
  - {at: 20.780201s, client: 1, do: put, key: /, number: 299}
  - {at: 20.892272s, client: 1, do: put, key: /, number: 393}
  - {at: 21.371846s, client: 3, do: delete, key: /, number: 131}
  - {at: 21.521603s, client: 5, do: put-if-absent, key: /, number: 227}
  - {at: 21.594113s, client: 2, do: put, key: /, number: 8}
  - {at: 21.685875s, client: 3, do: put, key: /, number: 132}
  - {at: 21.831007s, client: 5, do: list, key: /, number: 63}
  - {at: 22.057019s, client: 3, do: put, key: /, number: 23}
  - {at: 22.194336s, client: 5, do: put, key: /, number: 396}
  - {at: 22.366296s, client: 3, do: put, key: /, number: 200}
  - {at: 22.414161s, client: 2, do: get, key: /, number: 312}
  - {at: 22.446945s, client: 1, do: put-if-absent, key: /, number: 140}
  - {at: 22.646956s, client: 5, do: put, key: /, number: 233}
  - {at: 22.748283s, client: 2, do: get, key: /, number: 398}
  - {at: 22.805183s, client: 1, do: clear, key: /, number: 59}
  - {at: 22.979143s, client: 1, do: put-if-absent, key: /, number: 170}
  - {at: 23.031164s, client: 4, do: put, key: /, number: 280}
  - {at: 23.13937s, client: 3, do: put, key: /, number: 5}
  - {at: 23.169986s, client: 1, do: put, key: /, number: 366}
  - {at: 23.239732s, client: 3, do: put, key: /, number: 232}
  - {at: 23.391067s, client: 5, do: put, key: /, number: 296}
  - {at: 23.613989s, client: 2, do: put, key: /, number: 246}
  - {at: 23.617017s, client: 2, do: put, key: /, number: 182}
  - {at: 23.621178s, client: 5, do: put, key: /, number: 293}
  - {at: 23.69297s, client: 1, do: delete, key: /, number: 397}
  - {at: 23.712684s, client: 2, do: list, key: /, number: 173}
  - {at: 23.790086s, client: 1, do: delete, key: /, number: 193}
  - {at: 23.845996s, client: 2, do: list, key: /, number: 354}
  - {at: 24.178488s, client: 4, do: put, key: /, number: 285}
  - {at: 24.299017s, client: 1, do: put-if-absent, key: /, number: 64}
  - {at: 24.30692s, client: 3, do: delete, key: /, number: 58}
  - {at: 24.450986s, client: 5, do: put, key: /, number: 267}
  - {at: 24.574199s, client: 4, do: put, key: /, number: 174}
  - {at: 24.823044s, client: 4, do: put, key: /, number: 41}
  - {at: 24.870859s, client: 3, do: put, key: /, number: 400}
  - {at: 25.121847s, client: 5, do: put, key: /, number: 332}
  - {at: 25.531286s, client: 2, do: put, key: /, number: 320}
  - {at: 25.666127s, client: 5, do: put, key: /, number: 261}
  - {at: 25.791793s, client: 3, do: put, key: /, number: 326}
  - {at: 26.756733s, client: 4, do: delete, key: /, number: 113}
  - {at: 26.959364s, client: 1, do: get, key: /, number: 292}
  - {at: 27.024461s, client: 4, do: put, key: /, number: 128}
  - {at: 27.065936s, client: 3, do: put, key: /, number: 47}
  - {at: 27.081668s, client: 2, do: put, key: /, number: 339}
  - {at: 27.346461s, client: 4, do: put, key: /, number: 81}
  - {at: 27.562439s, client: 2, do: get, key: /, number: 392}
  - {at: 27.671445s, client: 2, do: put, key: /, number: 304}
  - {at: 27.703415s, client: 2, do: delete, key: /, number: 98}
  - {at: 27.906758s, client: 2, do: delete, key: /, number: 21}
  - {at: 28.181405s, client: 5, do: delete, key: /, number: 70}
  - {at: 28.19383s, client: 1, do: delete, key: /, number: 223}
  - {at: 28.207393s, client: 5, do: put, key: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx, number: 49}
  - {at: 28.540206s, client: 2, do: delete, key: /, number: 188}
  - {at: 28.601736s, client: 5, do: get, key: /, number: 44}
  - {at: 28.789244s, client: 3, do: put, key: /, number: 197}
  - {at: 28.923062s, client: 4, do: put-if-absent, key: /, number: 196}
  - {at: 28.972969s, client: 5, do: delete, key: /, number: 189}
  - {at: 29.079391s, client: 2, do: delete, key: /, number: 231}
  - {at: 29.216062s, client: 2, do: get, key: /, number: 171}
  - {at: 29.243979s, client: 1, do: delete, key: /, number: 202}
  - {at: 29.389467s, client: 4, do: delete, key: /, number: 155}
  - {at: 29.585303s, client: 4, do: txn, key: /, number: 146}
  - {at: 29.729339s, client: 1, do: delete, key: /, number: 159}
  - {at: 29.886481s, client: 4, do: delete, key: /, number: 7}
  - {at: 29.93616s, client: 3, do: list, key: /, number: 195}
  - {at: 30.259036s, client: 2, do: put, key: /, number: 389}
  - {at: 30.444573s, client: 4, do: get, key: /, number: 103}
  - {at: 30.550041s, client: 5, do: put, key: /, number: 241}
  - {at: 30.585068s, client: 1, do: put, key: /, number: 374}
  - {at: 30.891268s, client: 2, do: get, key: /, number: 118}
  - {at: 30.911418s, client: 5, do: put, key: /, number: 117}
  - {at: 31.091268s, client: 2, do: put, key: /, number: 46}
  - {at: 31.40668s, client: 1, do: put-if-absent, key: /, number: 301}
  - {at: 31.448459s, client: 4, do: put-if-absent, key: /, number: 142}
  - {at: 31.455285s, client: 2, do: put, key: /, number: 272}
  - {at: 31.464828s, client: 3, do: put, key: /, number: 225}
  - {at: 31.61155s, client: 2, do: delete, key: /, number: 319}
  - {at: 31.929383s, client: 1, do: put, key: /, number: 40}
  - {at: 32.022462s, client: 4, do: delete, key: /, number: 3}
  - {at: 32.091985s, client: 4, do: put, key: /, number: 83}
  - {at: 32.123295s, client: 5, do: put, key: /, number: 286}
  - {at: 32.608572s, client: 2, do: delete, key: /, number: 283}
  - {at: 33.064909s, client: 3, do: list, key: /, number: 240}
  - {at: 33.185867s, client: 1, do: put, key: /, number: 108}
  - {at: 33.237652s, client: 2, do: get, key: /, number: 278}
  - {at: 33.359183s, client: 3, do: get, key: /, number: 184}
  - {at: 33.488105s, client: 3, do: delete, key: /, number: 317}
  - {at: 33.698111s, client: 4, do: put, key: /, number: 212}
  - {at: 34.027816s, client: 2, do: put, key: /, number: 185}
  - {at: 34.035966s, client: 2, do: get, key: /, number: 399}
  - {at: 34.096362s, client: 1, do: put, key: /, number: 48}
  - {at: 34.385729s, client: 2, do: get, key: /, number: 236}
  - {at: 34.741147s, client: 4, do: list, key: /, number: 264}
  - {at: 34.757302s, client: 2, do: delete, key: /, number: 66}
  - {at: 35.214972s, client: 3, do: delete, key: /, number: 382}
  - {at: 35.255519s, client: 5, do: put, key: /, number: 72}
  - {at: 35.585208s, client: 5, do: put-if-absent, key: /, number: 271}
  - {at: 35.593383s, client: 5, do: put, key: /, number: 139}
  - {at: 35.679771s, client: 4, do: get, key: /, number: 322}
  - {at: 35.768528s, client: 5, do: put-if-absent, key: /, number: 154}
  - {at: 35.930794s, client: 1, do: put, key: /, number: 340}
  - {at: 35.990061s, client: 2, do: get, key: /, number: 381}
  - {at: 36.092262s, client: 3, do: put, key: /, number: 342}
  - {at: 36.815884s, client: 5, do: delete, key: /, number: 211}
  - {at: 36.905515s, client: 5, do: get, key: /, number: 289}
  - {at: 37.506673s, client: 5, do: put, key: /, number: 252}
  - {at: 37.734165s, client: 1, do: put, key: /, number: 150}
  - {at: 37.807799s, client: 3, do: put, key: /, number: 333}
  - {at: 37.861942s, client: 3, do: put, key: /, number: 318}
  - {at: 37.901417s, client: 3, do: get, key: /, number: 257}
  - {at: 37.948242s, client: 2, do: txn, key: /, number: 2}
  - {at: 38.129342s, client: 5, do: put, key: /, number: 277}
  - {at: 38.383101s, client: 4, do: put, key: /, number: 111}
  - {at: 38.491959s, client: 2, do: put, key: /, number: 273}
  - {at: 38.76504s, client: 2, do: delete, key: /, number: 115}
  - {at: 38.907946s, client: 5, do: put, key: /, number: 265}
  - {at: 39.109951s, client: 4, do: put, key: /, number: 45}
  - {at: 39.168487s, client: 3, do: put, key: /, number: 10}
  - {at: 39.192225s, client: 1, do: delete, key: /, number: 71}
  - {at: 39.350578s, client: 2, do: put, key: /, number: 247}
  - {at: 39.376727s, client: 1, do: put, key: /, number: 175}
  - {at: 39.507984s, client: 3, do: delete, key: /, number: 329}
  - {at: 39.597518s, client: 1, do: put, key: /, number: 143}
  - {at: 39.683587s, client: 5, do: get, key: /, number: 347}
  - {at: 39.697452s, client: 3, do: put, key: /, number: 18}
  - {at: 40.10317s, client: 1, do: get, key: /, number: 209}
  - {at: 40.291049s, client: 5, do: delete, key: /, number: 176}
  - {at: 40.361084s, client: 1, do: list, key: /, number: 337}
  - {at: 40.592871s, client: 5, do: txn, key: /, number: 258}
  - {at: 40.65299s, client: 5, do: delete, key: /, number: 90}
  - {at: 40.90669s, client: 3, do: txn, key: /, number: 69}
  - {at: 40.999658s, client: 3, do: get, key: /, number: 152}
  - {at: 41.170532s, client: 3, do: put, key: /, number: 102}
  - {at: 41.251193s, client: 2, do: put, key: /, number: 96}
  - {at: 41.284347s, client: 5, do: get, key: /, number: 124}
  - {at: 41.458537s, client: 1, do: delete, key: /, number: 311}
  - {at: 41.611647s, client: 1, do: put, key: /, number: 77}
  - {at: 41.789515s, client: 1, do: delete, key: /, number: 228}
  - {at: 41.952555s, client: 4, do: put, key: /, number: 235}
  - {at: 42.434224s, client: 5, do: put, key: /, number: 119}
  - {at: 42.639385s, client: 5, do: put, key: /, number: 133}
  - {at: 43.152822s, client: 3, do: put, key: /, number: 303}
  - {at: 43.218907s, client: 1, do: get, key: /, number: 284}
  - {at: 43.330003s, client: 1, do: put-if-absent, key: /, number: 93}
  - {at: 43.634605s, client: 1, do: put, key: /, number: 331}
  - {at: 43.906589s, client: 1, do: put-if-absent, key: /, number: 237}
  - {at: 44.265436s, client: 2, do: txn, key: /, number: 181}
  - {at: 44.434171s, client: 4, do: put, key: /, number: 242}
  - {at: 44.66599s, client: 1, do: put, key: /, number: 151}
  - {at: 44.731236s, client: 4, do: put, key: /, number: 11}
  - {at: 44.76242s, client: 2, do: put, key: /, number: 130}
  - {at: 44.943712s, client: 4, do: txn, key: /, number: 300}
  - {at: 45.02713s, client: 4, do: get, key: /, number: 290}
  - {at: 45.083994s, client: 3, do: get, key: /, number: 259}
  - {at: 45.773968s, client: 3, do: put, key: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx, number: 50}
  - {at: 46.139578s, client: 3, do: put, key: /, number: 123}
  - {at: 46.201289s, client: 1, do: get, key: /, number: 199}
  - {at: 46.3777s, client: 4, do: put-if-present, key: /, number: 43}
  - {at: 46.49362s, client: 5, do: get, key: /, number: 120}
  - {at: 46.508005s, client: 2, do: get, key: /, number: 180}
  - {at: 47.474893s, client: 5, do: txn, key: /, number: 135}
  - {at: 47.665381s, client: 3, do: txn, key: /, number: 268}
  - {at: 48.106317s, client: 1, do: get, key: /, number: 316}
  - {at: 48.503666s, client: 3, do: put, key: /, number: 325}
  - {at: 48.510175s, client: 5, do: put, key: /, number: 14}
  - {at: 48.548719s, client: 1, do: put, key: /, number: 75}
  - {at: 48.570946s, client: 1, do: put-if-absent, key: /, number: 306}
  - {at: 48.857539s, client: 5, do: put, key: /, number: 106}
  - {at: 48.905012s, client: 4, do: delete, key: /, number: 12}
  - {at: 48.936745s, client: 3, do: txn, key: /, number: 355}
  - {at: 49.357761s, client: 4, do: put, key: /, number: 51}
  - {at: 49.831878s, client: 2, do: put, key: /, number: 191}
  - {at: 49.84017s, client: 4, do: clear, key: /, number: 207}
  - {at: 49.845728s, client: 2, do: delete, key: /, number: 218}
  - {at: 49.860303s, client: 3, do: put, key: /, number: 157}
  - {at: 49.896519s, client: 3, do: get, key: /, number: 95}
  - {at: 50.012914s, client: 1, do: put, key: /, number: 30}
  - {at: 50.057132s, client: 1, do: put, key: /, number: 310}
  - {at: 50.320257s, client: 1, do: delete, key: /, number: 148}
  - {at: 50.360889s, client: 4, do: put, key: /, number: 362}
  - {at: 50.594055s, client: 5, do: txn, key: /, number: 372}
  - {at: 50.602483s, client: 4, do: get, key: /, number: 165}
  - {at: 50.941984s, client: 1, do: put-if-absent, key: /, number: 67}
  - {at: 51.014128s, client: 4, do: delete, key: /, number: 109}
  - {at: 51.098058s, client: 2, do: put-if-absent, key: /, number: 226}
  - {at: 51.113637s, client: 4, do: delete, key: /, number: 343}
  - {at: 51.212444s, client: 5, do: get, key: /, number: 54}
  - {at: 51.375969s, client: 5, do: put-if-absent, key: /, number: 92}
  - {at: 51.50196s, client: 1, do: put, key: /, number: 158}
  - {at: 51.757451s, client: 5, do: delete, key: /, number: 27}
  - {at: 51.987129s, client: 5, do: delete, key: /, number: 222}
  - {at: 51.988732s, client: 2, do: put, key: /, number: 161}
