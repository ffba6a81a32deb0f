# With the bug deferred-delete-trimmed-early of sim/bugs (the history drops the writes of a large delete before they have their tombstones)
# this run fails the check "panic".
version: 1
seed: 235
profile: standard
nodes: 5
safety: 12s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 2
  request_ticks: 100
  message_bytes: 1
  apply_bytes: 32768
  appends_inflight: 2
  read_retry_ticks: 2
  snapshot_entries: 5
  tail_entries: 1
  segment_bytes: 1024
  sessions_max: 3
  lease_reads: true
  history_bytes: 131072
  request_keys: 3
network:
  latency_min: 50us
  latency_max: 5ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 2ms
clients:
  count: 8
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 3s
  forward: true
  doubling: true
  controllers: 4
  commands:
    keys: 4
    operations: 16
    conditions: true
    ranges: true
    range_options: true
    past: true
    keep: true
    leases: true
    private_leases: true
    sequences: true
    edge_keys: true
    bulk_keys: true
bulk:
  keys: 300
  rounds: 2
etcd:
  reads: true
  leases: true
  pause: 1s
  stall_ppm: 100000
faults:
  - {at: 4.185165s, for: 856.667ms, do: partition, groups: [[2, 1], [3, 4, 5]]}
operations:
  - {at: 3.498684s, client: 6, do: txn, key: k1, number: 48, keyed: true}
  - {at: 3.528506s, client: 1, do: command, number: 137, form: grant, seed: 232730}
  - {at: 3.528506s, client: 1, do: command, number: 138, form: grant, seed: 85880}
  - {at: 3.528506s, client: 1, do: command, number: 139, form: open-session, seed: 299808}
  - {at: 3.572172s, client: 1, do: command, number: 241, form: keep-alive, seed: 479818}
  - {at: 3.607101s, client: 1, do: command, number: 293, form: compare-all, seed: 702014}
  - {at: 3.607101s, client: 1, do: command, number: 294, form: compare-all, seed: 972949}
  - {at: 3.607101s, client: 1, do: command, number: 295, form: compare-all, seed: 936233}
  - {at: 3.607101s, client: 1, do: command, number: 296, form: compare-all, seed: 124810}
  - {at: 3.607101s, client: 1, do: command, number: 297, form: compare-all, seed: 877452}
  - {at: 3.607101s, client: 1, do: command, number: 298, form: compare-all, seed: 987408}
  - {at: 3.607101s, client: 1, do: command, number: 299, form: compare-all, seed: 436313}
  - {at: 3.607101s, client: 1, do: command, number: 300, form: compare-all, seed: 921577}
  - {at: 3.757215s, client: 1, do: command, number: 232, form: delete, seed: 164663}
  - {at: 3.774843s, client: 3, do: get, key: k2, number: 59}
  - {at: 3.793897s, client: 4, do: get-at, key: k1, target: deposed, number: 89}
  - {at: 3.833556s, client: 6, do: again, number: 118}
  - {at: 3.962469s, client: 1, do: command, number: 176, form: put, seed: 436127}
  - {at: 4.001787s, client: 1, do: command, number: 179, form: txn, seed: 586942}
  - {at: 4.080158s, client: 7, do: again, number: 117}
  - {at: 4.087624s, client: 7, do: put, key: k2, number: 5}
  - {at: 4.098071s, client: 2, do: put, key: k1, number: 16}
  - {at: 4.09856s, client: 6, do: swap, key: k1, number: 37}
  - {at: 4.101379s, client: 1, do: put, key: k2, number: 25}
  - {at: 4.108583s, client: 1, do: get-at, key: k3, target: deposed, number: 79}
  - {at: 4.122775s, client: 6, do: get-at, key: k3, node: 4, number: 106}
  - {at: 4.151414s, client: 4, do: get-at, key: k2, node: 2, number: 76}
  - {at: 4.157517s, client: 1, do: get-at, key: k4, target: leader, number: 87}
  - {at: 4.173393s, client: 8, do: get, key: k3, number: 107}
  - {at: 4.215266s, client: 4, do: swap, key: k1, number: 39, keyed: true}
  - {at: 4.21998s, client: 7, do: get-at, key: k3, node: 5, number: 82}
  - {at: 4.234731s, client: 6, do: txn, key: k3, number: 47}
  - {at: 4.236351s, client: 4, do: get-at, key: k3, target: deposed, number: 12}
  - {at: 4.237518s, client: 3, do: swap, key: k1, number: 91}
  - {at: 4.249801s, client: 6, do: get-at, key: k1, target: deposed, number: 33}
  - {at: 4.25069s, client: 4, do: clear, key: k4, target: leader, number: 88}
  - {at: 4.297572s, client: 1, do: txn, key: k4, number: 43}
  - {at: 4.303392s, client: 2, do: put, key: k4, number: 18}
  - {at: 4.303708s, client: 5, do: swap, key: k2, number: 49}
  - {at: 4.31095s, client: 7, do: swap, key: k4, number: 32}
  - {at: 4.328565s, client: 3, do: swap, key: k1, number: 64}
  - {at: 4.337463s, client: 6, do: put, key: k3, number: 13}
  - {at: 4.339466s, client: 5, do: put, key: k2, number: 75, keyed: true}
  - {at: 4.341661s, client: 1, do: put, key: k1, number: 69}
  - {at: 4.343639s, client: 8, do: swap, key: k4, target: leader, number: 100}
  - {at: 4.359629s, client: 2, do: txn, key: k3, number: 7}
  - {at: 4.376468s, client: 7, do: again, number: 119}
  - {at: 4.402385s, client: 3, do: swap, key: k2, number: 70, keyed: true}
  - {at: 4.407036s, client: 1, do: command, number: 160, form: repeat, seed: 862657}
  - {at: 4.407036s, client: 1, do: command, number: 161, form: repeat, seed: 936285}
  - {at: 4.407036s, client: 1, do: command, number: 162, form: grant, seed: 394770}
  - {at: 4.407036s, client: 1, do: command, number: 163, form: repeat, seed: 629825}
  - {at: 4.407036s, client: 1, do: command, number: 164, form: delete, seed: 845877}
  - {at: 4.407036s, client: 1, do: command, number: 165, form: txn, seed: 143779}
  - {at: 4.409711s, client: 4, do: compact, number: 78}
  - {at: 4.417764s, client: 6, do: swap, key: k4, target: leader, number: 68}
  - {at: 4.418441s, client: 7, do: put, key: k4, target: leader, number: 40}
  - {at: 4.422055s, client: 6, do: put, key: k2, target: leader, number: 36}
  - {at: 4.439731s, client: 5, do: put, key: k4, target: leader, number: 77}
  - {at: 4.442699s, client: 1, do: put, key: k3, number: 102}
  - {at: 4.445713s, client: 2, do: get-at, key: k1, target: deposed, number: 42}
  - {at: 4.446743s, client: 5, do: swap, key: k4, number: 19, keyed: true}
  - {at: 4.462151s, client: 2, do: swap, key: k1, number: 45}
  - {at: 4.468281s, client: 4, do: get-at, key: k1, target: deposed, number: 84}
  - {at: 4.471131s, client: 2, do: get-at, key: k4, target: deposed, number: 57}
  - {at: 4.471993s, client: 5, do: txn, key: k2, number: 72}
  - {at: 4.472879s, client: 1, do: get-at, key: k1, target: leader, number: 21}
  - {at: 4.484244s, client: 5, do: get-at, key: k1, node: 1, number: 73}
  - {at: 4.540433s, client: 1, do: command, number: 174, form: txn, seed: 954988}
  - {at: 4.540433s, client: 1, do: command, number: 175, form: txn, seed: 197666}
  - {at: 4.547154s, client: 4, do: again, number: 120}
  - {at: 4.560567s, client: 5, do: put, key: k3, number: 10}
  - {at: 4.598306s, client: 7, do: again, number: 122}
  - {at: 4.619589s, client: 7, do: clear, key: k4, number: 98}
  - {at: 4.642326s, client: 4, do: again, number: 121}
  - {at: 4.661006s, client: 1, do: command, number: 222, form: put, seed: 8984}
  - {at: 4.664598s, client: 3, do: get-at, key: k2, target: leader, number: 71}
  - {at: 4.703684s, client: 1, do: command, number: 187, form: repeat, seed: 756510}
  - {at: 4.756587s, client: 1, do: command, number: 207, form: keep-alive, seed: 600179}
  - {at: 4.756587s, client: 1, do: command, number: 208, form: keep-alive, seed: 849}
  - {at: 4.825456s, client: 1, do: command, number: 180, form: txn, seed: 757099}
  - {at: 4.825456s, client: 1, do: command, number: 181, form: delete, seed: 363768}
  - {at: 4.864499s, client: 1, do: command, number: 154, form: keep-alive, seed: 810185}
  - {at: 4.864499s, client: 1, do: command, number: 155, form: range, seed: 309296}
  - {at: 4.864499s, client: 1, do: command, number: 156, form: grant, seed: 231065}
  - {at: 4.864499s, client: 1, do: command, number: 157, form: txn, seed: 848012}
  - {at: 4.864499s, client: 1, do: command, number: 158, form: repeat, seed: 400654}
  - {at: 4.864499s, client: 1, do: command, number: 159, form: txn, seed: 705467}
  - {at: 4.940824s, client: 1, do: command, number: 146, form: compact, seed: 80163}
  - {at: 4.96838s, client: 1, do: command, number: 253, form: compact, seed: 140982}
  - {at: 4.96838s, client: 1, do: command, number: 254, form: delete, seed: 556651}
  - {at: 4.96838s, client: 1, do: command, number: 255, form: put, seed: 443233}
  - {at: 4.96838s, client: 1, do: command, number: 256, form: repeat, seed: 988387}
  - {at: 4.96838s, client: 1, do: command, number: 257, form: grant, seed: 292955}
  - {at: 4.96838s, client: 1, do: command, number: 258, form: repeat, seed: 596727}
  - {at: 5.104317s, client: 1, do: command, number: 166, form: delete, seed: 323508}
  - {at: 5.104317s, client: 1, do: command, number: 167, form: txn, seed: 684931}
  - {at: 5.104317s, client: 1, do: command, number: 168, form: txn, seed: 625112}
  - {at: 5.104317s, client: 1, do: command, number: 169, form: delete, seed: 14331}
  - {at: 5.104317s, client: 1, do: command, number: 170, form: revoke, seed: 572020}
  - {at: 5.104317s, client: 1, do: command, number: 171, form: put, seed: 58857}
  - {at: 5.315195s, client: 1, do: command, number: 301, form: delete-most, seed: 123537}
  - {at: 5.315195s, client: 1, do: command, number: 302, form: delete-most, seed: 297893}
  - {at: 5.315195s, client: 1, do: command, number: 303, form: delete-most, seed: 966008}
  - {at: 5.315195s, client: 1, do: command, number: 304, form: delete-most, seed: 37086}
  - {at: 5.315195s, client: 1, do: command, number: 305, form: delete-most, seed: 256126}
  - {at: 5.315195s, client: 1, do: command, number: 306, form: delete-most, seed: 754944}
  - {at: 5.315195s, client: 1, do: command, number: 307, form: delete-most, seed: 554381}
  - {at: 5.315195s, client: 1, do: command, number: 308, form: delete-most, seed: 136635}
  - {at: 5.34002s, client: 1, do: command, number: 247, form: range, seed: 864072}
  - {at: 5.34002s, client: 1, do: command, number: 248, form: txn, seed: 846407}
  - {at: 5.34002s, client: 1, do: command, number: 249, form: keep-alive, seed: 603034}
  - {at: 5.34002s, client: 1, do: command, number: 250, form: compact, seed: 87362}
  - {at: 5.34002s, client: 1, do: command, number: 251, form: repeat, seed: 632748}
  - {at: 5.34002s, client: 1, do: command, number: 252, form: repeat, seed: 386194}
  - {at: 5.357217s, client: 1, do: command, number: 233, form: invalid, seed: 920762}
  - {at: 5.357217s, client: 1, do: command, number: 234, form: repeat, seed: 93498}
  - {at: 5.393887s, client: 1, do: command, number: 188, form: compact, seed: 67873}
  - {at: 5.402208s, client: 1, do: command, number: 259, form: repeat, seed: 882459}
  - {at: 5.562686s, client: 1, do: command, number: 229, form: txn, seed: 325627}
  - {at: 5.562686s, client: 1, do: command, number: 230, form: repeat, seed: 608805}
  - {at: 5.7415s, client: 1, do: command, number: 196, form: compact, seed: 776258}
  - {at: 5.747789s, client: 1, do: command, number: 140, form: delete-most, seed: 764292}
  - {at: 5.747789s, client: 1, do: command, number: 141, form: repeat, seed: 767711}
  - {at: 5.747789s, client: 1, do: command, number: 142, form: txn, seed: 245191}
  - {at: 5.747789s, client: 1, do: command, number: 143, form: repeat, seed: 588723}
  - {at: 5.747789s, client: 1, do: command, number: 144, form: repeat, seed: 107092}
  - {at: 7.9926s, client: 3, do: again, number: 126}
  - {at: 8.764386s, client: 1, do: command, number: 198, form: txn, seed: 679807}
  - {at: 8.798s, client: 1, do: command, number: 243, form: repeat, seed: 859973}
  - {at: 8.848556s, client: 1, do: command, number: 148, form: put, seed: 135214}
  - {at: 8.848556s, client: 1, do: command, number: 149, form: txn, seed: 234972}
  - {at: 8.848556s, client: 1, do: command, number: 150, form: repeat, seed: 5167}
  - {at: 8.848556s, client: 1, do: command, number: 151, form: keep-alive, seed: 353613}
  - {at: 8.848556s, client: 1, do: command, number: 152, form: range, seed: 758224}
  - {at: 8.848556s, client: 1, do: command, number: 153, form: repeat, seed: 859573}
  - {at: 9.429906s, client: 1, do: command, number: 183, form: repeat, seed: 332679}
  - {at: 9.617099s, client: 1, do: command, number: 199, form: keep-alive, seed: 611952}
  - {at: 9.617099s, client: 1, do: command, number: 200, form: range, seed: 708171}
  - {at: 9.617099s, client: 1, do: command, number: 201, form: keep-alive, seed: 422874}
  - {at: 9.617099s, client: 1, do: command, number: 202, form: repeat, seed: 112835}
  - {at: 9.617099s, client: 1, do: command, number: 203, form: txn, seed: 792739}
  - {at: 9.617099s, client: 1, do: command, number: 204, form: put, seed: 984459}
  - {at: 9.622283s, client: 1, do: command, number: 186, form: delete, seed: 832105}
  - {at: 9.657877s, client: 1, do: command, number: 197, form: put, seed: 868918}
  - {at: 9.67365s, client: 1, do: backup, node: 1, target: leader, number: 134}
  - {at: 9.742441s, client: 1, do: command, number: 209, form: invalid, seed: 203099}
  - {at: 9.765137s, client: 1, do: command, number: 147, form: repeat, seed: 124140}
  - {at: 10.241605s, client: 1, do: command, number: 210, form: range, seed: 224327}
  - {at: 10.241605s, client: 1, do: command, number: 211, form: delete, seed: 306156}
  - {at: 10.241605s, client: 1, do: command, number: 212, form: grant, seed: 494879}
  - {at: 10.241605s, client: 1, do: command, number: 213, form: delete, seed: 297647}
  - {at: 10.241605s, client: 1, do: command, number: 214, form: grant, seed: 127136}
  - {at: 10.241605s, client: 1, do: command, number: 215, form: compact, seed: 909072}
  - {at: 10.24939s, client: 1, do: command, number: 206, form: put, seed: 613814}
  - {at: 10.502452s, client: 1, do: command, number: 173, form: delete, seed: 977920}
  - {at: 10.503083s, client: 1, do: command, number: 177, form: repeat, seed: 783168}
  - {at: 10.63061s, client: 1, do: command, number: 242, form: repeat, seed: 275157}
  - {at: 10.70715s, client: 1, do: command, number: 223, form: txn, seed: 511375}
  - {at: 10.70715s, client: 1, do: command, number: 224, form: put, seed: 41675}
  - {at: 10.70715s, client: 1, do: command, number: 225, form: grant, seed: 38254}
  - {at: 10.70715s, client: 1, do: command, number: 226, form: txn, seed: 866170}
  - {at: 10.70715s, client: 1, do: command, number: 227, form: delete, seed: 625448}
  - {at: 10.70715s, client: 1, do: command, number: 228, form: repeat, seed: 657507}
  - {at: 10.975997s, client: 1, do: command, number: 205, form: get, seed: 369669}
  - {at: 11.00987s, client: 1, do: command, number: 216, form: repeat, seed: 182237}
  - {at: 11.00987s, client: 1, do: command, number: 217, form: txn, seed: 867058}
  - {at: 11.00987s, client: 1, do: command, number: 218, form: delete, seed: 140309}
  - {at: 11.00987s, client: 1, do: command, number: 219, form: repeat, seed: 665045}
  - {at: 11.00987s, client: 1, do: command, number: 220, form: compact, seed: 728832}
  - {at: 11.00987s, client: 1, do: command, number: 221, form: range, seed: 26496}
  - {at: 11.191433s, client: 1, do: command, number: 172, form: put, seed: 175801}
  - {at: 11.211084s, client: 1, do: command, number: 189, form: grant, seed: 258952}
  - {at: 11.211084s, client: 1, do: command, number: 190, form: repeat, seed: 932781}
  - {at: 11.211084s, client: 1, do: command, number: 191, form: repeat, seed: 404102}
  - {at: 11.211084s, client: 1, do: command, number: 192, form: repeat, seed: 693058}
  - {at: 11.211084s, client: 1, do: command, number: 193, form: txn, seed: 695157}
  - {at: 11.211084s, client: 1, do: command, number: 194, form: delete, seed: 921044}
  - {at: 11.237768s, client: 1, do: command, number: 195, form: keep-alive, seed: 813480}
  - {at: 11.408572s, client: 1, do: command, number: 260, form: invalid, seed: 95442}
  - {at: 11.408572s, client: 1, do: command, number: 261, form: invalid, seed: 726216}
  - {at: 11.408572s, client: 1, do: command, number: 262, form: invalid, seed: 329217}
  - {at: 11.408572s, client: 1, do: command, number: 263, form: invalid, seed: 349720}
  - {at: 11.408572s, client: 1, do: command, number: 264, form: invalid, seed: 187635}
  - {at: 11.408572s, client: 1, do: command, number: 265, form: invalid, seed: 81901}
  - {at: 11.408572s, client: 1, do: command, number: 266, form: invalid, seed: 997806}
  - {at: 11.408572s, client: 1, do: command, number: 267, form: invalid, seed: 445761}
  - {at: 11.408572s, client: 1, do: command, number: 268, form: invalid, seed: 348017}
  - {at: 11.408572s, client: 1, do: command, number: 269, form: invalid, seed: 674357}
  - {at: 11.408572s, client: 1, do: command, number: 270, form: invalid, seed: 262236}
  - {at: 11.408572s, client: 1, do: command, number: 271, form: invalid, seed: 552404}
  - {at: 11.408572s, client: 1, do: command, number: 272, form: invalid, seed: 339201}
  - {at: 11.408572s, client: 1, do: command, number: 273, form: invalid, seed: 871540}
  - {at: 11.408572s, client: 1, do: command, number: 274, form: invalid, seed: 337456}
  - {at: 11.408572s, client: 1, do: command, number: 275, form: invalid, seed: 379970}
  - {at: 11.408572s, client: 1, do: command, number: 276, form: invalid, seed: 998404}
  - {at: 11.408572s, client: 1, do: command, number: 277, form: invalid, seed: 699408}
  - {at: 11.408572s, client: 1, do: command, number: 278, form: invalid, seed: 859724}
  - {at: 11.408572s, client: 1, do: command, number: 279, form: invalid, seed: 845156}
  - {at: 11.408572s, client: 1, do: command, number: 280, form: invalid, seed: 351464}
  - {at: 11.408572s, client: 1, do: command, number: 281, form: invalid, seed: 14065}
  - {at: 11.408572s, client: 1, do: command, number: 282, form: invalid, seed: 403468}
  - {at: 11.408572s, client: 1, do: command, number: 283, form: invalid, seed: 923079}
  - {at: 11.465202s, client: 1, do: command, number: 245, form: repeat, seed: 19655}
  - {at: 11.465202s, client: 1, do: command, number: 246, form: txn, seed: 853333}
  - {at: 11.491091s, client: 1, do: command, number: 235, form: repeat, seed: 130901}
  - {at: 11.491091s, client: 1, do: command, number: 236, form: repeat, seed: 31362}
  - {at: 11.491091s, client: 1, do: command, number: 237, form: repeat, seed: 805869}
  - {at: 11.491091s, client: 1, do: command, number: 238, form: range, seed: 637618}
  - {at: 11.491091s, client: 1, do: command, number: 239, form: range, seed: 798389}
  - {at: 11.491091s, client: 1, do: command, number: 240, form: compact, seed: 484581}
  - {at: 11.528506s, client: 1, do: command, number: 284, form: large-txn, seed: 603422}
