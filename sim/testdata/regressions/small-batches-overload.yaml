# Batches of one command overload a calm cluster, until writes expire in the leader's queue. The
# leader then rightly refuses late writes, which the check of promptness did not allow.
version: 1
seed: 205164113
profile: standard
nodes: 3
safety: 13s
liveness: 137.869s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 100
  entry_commands: 1
  message_bytes: 1
  inflight: 1
  apply_bytes: 1
  appends_inflight: 2
  snapshot_entries: 5
  tail_entries: 1000
  segment_bytes: 1024
  request_keys: 3
network:
  latency_min: 50us
  latency_max: 20ms
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 3
  pipeline: 8
  sessions: true
  attempt: 2s
  deadline: 3s
  padding_every: 3
  commands:
    keys: 4
    operations: 3
    value_bytes: 400
    conditions: true
    ranges: true
    range_options: true
    past: true
    nesting: true
    previous: true
    private_leases: true
    request_keys: true
    sequences: true
    edge_keys: true
    bulk_keys: true
faults:
  - {at: 0s, for: 13s, do: late, ppm: 250000, latency: 100ms}
  - {at: 0s, for: 13s, do: cancel, ppm: 125000}
  - {at: 1.976237s, for: 20s, do: rolling}
operations:
  - {at: 0s, client: 1, do: command, number: 124, form: open-session, seed: 229298}
  - {at: 59.903ms, client: 1, do: command, number: 142, form: revoke, seed: 279121}
  - {at: 146.243ms, client: 1, do: command, number: 169, form: txn, seed: 522369}
  - {at: 254.487ms, client: 1, do: command, number: 210, form: repeat, seed: 597957}
  - {at: 422.941ms, client: 2, do: txn, key: k5, number: 116}
  - {at: 486.744ms, client: 2, do: get-at, key: k5, node: 3, number: 117}
  - {at: 569.812ms, client: 1, do: command, number: 227, form: delete, seed: 573723}
  - {at: 569.812ms, client: 1, do: command, number: 228, form: repeat, seed: 339395}
  - {at: 886.944ms, client: 1, do: command, number: 158, form: repeat, seed: 767013}
  - {at: 990.58ms, client: 1, do: put, key: k4, number: 26}
  - {at: 1.225315s, client: 1, do: txn, key: k3, number: 12}
  - {at: 1.393191s, client: 1, do: command, number: 187, form: repeat, seed: 950843}
  - {at: 1.393191s, client: 1, do: command, number: 188, form: revoke, seed: 677425}
  - {at: 1.393191s, client: 1, do: command, number: 189, form: put, seed: 230010}
  - {at: 1.393191s, client: 1, do: command, number: 190, form: repeat, seed: 321532}
  - {at: 2.792484s, client: 1, do: command, number: 143, form: revoke, seed: 100840}
  - {at: 2.976681s, client: 1, do: command, number: 176, form: txn, seed: 104572}
  - {at: 2.980392s, client: 1, do: command, number: 199, form: delete-most, seed: 524022}
  - {at: 2.997793s, client: 1, do: command, number: 138, form: delete-most, seed: 736475}
  - {at: 3.029454s, client: 1, do: command, number: 125, form: put, seed: 756527}
  - {at: 3.13799s, client: 2, do: txn, key: k2, number: 45}
  - {at: 3.287333s, client: 3, do: txn, key: k5, number: 42}
  - {at: 3.287363s, client: 3, do: put, key: k6, number: 58}
  - {at: 3.287722s, client: 1, do: put, key: k6, number: 41}
  - {at: 3.288058s, client: 2, do: put, key: k8, number: 15}
  - {at: 3.28811s, client: 2, do: txn, key: k7, number: 78}
  - {at: 3.288137s, client: 1, do: clear, key: k1, number: 10}
  - {at: 3.288159s, client: 1, do: txn, key: k6, number: 16}
  - {at: 3.288244s, client: 2, do: put, key: k4, number: 105}
  - {at: 3.326083s, client: 1, do: command, number: 209, form: txn, seed: 690937}
  - {at: 3.393164s, client: 1, do: list, key: k4, number: 106}
  - {at: 3.631786s, client: 1, do: backup, node: 3, target: leader, number: 120}
  - {at: 3.672924s, client: 1, do: command, number: 168, form: repeat, seed: 263071}
  - {at: 3.8197s, client: 1, do: command, number: 237, form: repeat, seed: 942412}
  - {at: 4.054237s, client: 2, do: delete, key: k7, number: 72}
  - {at: 4.097647s, client: 1, do: command, number: 196, form: delete-most, seed: 250161}
  - {at: 4.097647s, client: 1, do: command, number: 197, form: repeat, seed: 280900}
  - {at: 4.102515s, client: 3, do: txn, key: k4, number: 3}
  - {at: 4.131776s, client: 1, do: get-at, key: k4, node: 2, number: 4}
  - {at: 4.216376s, client: 1, do: command, number: 201, form: first-key, seed: 367402}
  - {at: 4.227015s, client: 1, do: command, number: 230, form: repeat, seed: 704637}
  - {at: 4.227015s, client: 1, do: command, number: 231, form: leases, seed: 513337}
  - {at: 4.290581s, client: 3, do: txn, key: k8, number: 23}
  - {at: 4.365224s, client: 1, do: command, number: 172, form: txn, seed: 899347}
  - {at: 4.396717s, client: 1, do: command, number: 229, form: txn, seed: 593263}
  - {at: 4.524383s, client: 1, do: command, number: 200, form: txn, seed: 484858}
  - {at: 4.547378s, client: 1, do: command, number: 203, form: put, seed: 756252}
  - {at: 4.547378s, client: 1, do: command, number: 204, form: keep-values, seed: 445897}
  - {at: 4.547378s, client: 1, do: command, number: 205, form: repeat, seed: 89892}
  - {at: 4.547378s, client: 1, do: command, number: 206, form: open-session, seed: 819046}
  - {at: 4.547378s, client: 1, do: command, number: 207, form: repeat, seed: 886479}
  - {at: 4.547378s, client: 1, do: command, number: 208, form: txn, seed: 699098}
  - {at: 4.549474s, client: 1, do: command, number: 234, form: txn, seed: 288688}
  - {at: 4.549474s, client: 1, do: command, number: 235, form: open-session, seed: 243315}
  - {at: 4.79006s, client: 1, do: command, number: 174, form: repeat, seed: 291934}
  - {at: 4.79006s, client: 1, do: command, number: 175, form: txn, seed: 330331}
  - {at: 5.015376s, client: 3, do: swap, key: k7, number: 36}
  - {at: 5.141264s, client: 3, do: put, key: k1, number: 76}
  - {at: 5.141323s, client: 2, do: put, key: k7, number: 30}
  - {at: 5.141689s, client: 2, do: txn, key: k4, number: 34}
  - {at: 5.141773s, client: 2, do: put-if-absent, key: k4, number: 35}
  - {at: 5.141847s, client: 3, do: delete-swap, key: k1, number: 99}
  - {at: 5.141858s, client: 1, do: delete, key: k2, number: 54}
  - {at: 5.141886s, client: 1, do: txn, key: k3, number: 73}
  - {at: 5.141892s, client: 2, do: put, key: k1, number: 8}
  - {at: 5.14199s, client: 2, do: delete, key: k4, number: 68}
  - {at: 5.141998s, client: 1, do: compact, number: 40}
  - {at: 5.142025s, client: 1, do: txn, key: k5, number: 67}
  - {at: 5.14205s, client: 3, do: delete-swap, key: k2, number: 18}
  - {at: 5.142132s, client: 1, do: delete, key: k1, number: 20}
  - {at: 5.142186s, client: 1, do: put-if-absent, key: k6, number: 96}
  - {at: 5.280558s, client: 1, do: backup, node: 2, number: 121}
  - {at: 5.618795s, client: 1, do: command, number: 232, form: revoke, seed: 413475}
  - {at: 5.618795s, client: 1, do: command, number: 233, form: repeat, seed: 74699}
  - {at: 5.743559s, client: 3, do: put, key: k3, number: 7}
  - {at: 5.825367s, client: 1, do: command, number: 220, form: list-and-swap, seed: 983042}
  - {at: 5.838105s, client: 2, do: txn, key: k3, number: 14}
  - {at: 5.957408s, client: 1, do: command, number: 178, form: txn, seed: 531801}
  - {at: 6.096776s, client: 1, do: command, number: 126, form: repeat, seed: 129346}
  - {at: 6.096776s, client: 1, do: command, number: 127, form: txn, seed: 133204}
  - {at: 6.096776s, client: 1, do: command, number: 128, form: txn, seed: 898337}
  - {at: 6.096776s, client: 1, do: command, number: 129, form: txn, seed: 216950}
  - {at: 6.096776s, client: 1, do: command, number: 130, form: first-key, seed: 618412}
  - {at: 6.096776s, client: 1, do: command, number: 131, form: leases, seed: 411708}
  - {at: 6.24366s, client: 1, do: command, number: 245, form: invalid, seed: 56830}
  - {at: 6.24366s, client: 1, do: command, number: 246, form: invalid, seed: 701488}
  - {at: 6.24366s, client: 1, do: command, number: 247, form: invalid, seed: 511301}
  - {at: 6.24366s, client: 1, do: command, number: 248, form: invalid, seed: 372825}
  - {at: 6.24366s, client: 1, do: command, number: 249, form: invalid, seed: 536515}
  - {at: 7.483708s, client: 1, do: command, number: 216, form: open-session, seed: 337245}
  - {at: 7.629676s, client: 1, do: command, number: 185, form: compact, seed: 534279}
  - {at: 7.75961s, client: 1, do: command, number: 144, form: repeat, seed: 124915}
  - {at: 7.75961s, client: 1, do: command, number: 145, form: delete-most, seed: 519379}
  - {at: 7.765123s, client: 1, do: clear, key: k7, number: 86}
  - {at: 7.789403s, client: 1, do: delete-swap, key: k7, number: 101}
  - {at: 7.869526s, client: 2, do: txn, key: k5, number: 57}
  - {at: 7.877412s, client: 1, do: command, number: 217, form: delete-most, seed: 344124}
  - {at: 7.877412s, client: 1, do: command, number: 218, form: put, seed: 290977}
  - {at: 7.962962s, client: 1, do: command, number: 156, form: revoke, seed: 79540}
  - {at: 8.180876s, client: 1, do: command, number: 152, form: repeat, seed: 647062}
  - {at: 8.387468s, client: 1, do: command, number: 194, form: delete-most, seed: 184189}
  - {at: 8.387468s, client: 1, do: command, number: 195, form: txn, seed: 785984}
  - {at: 8.881979s, client: 3, do: swap, key: k5, number: 80}
  - {at: 8.88235s, client: 3, do: put, key: k3, number: 74}
  - {at: 8.882366s, client: 2, do: delete, key: k6, number: 85}
  - {at: 8.882426s, client: 3, do: txn, key: k2, number: 77}
  - {at: 8.882528s, client: 2, do: txn, key: k2, number: 63}
  - {at: 8.882578s, client: 1, do: put, key: k4, number: 110}
  - {at: 8.882584s, client: 3, do: put, key: k8, number: 79}
  - {at: 8.882702s, client: 2, do: put, key: k8, number: 90}
  - {at: 8.882816s, client: 3, do: txn, key: k5, number: 89}
  - {at: 8.882853s, client: 2, do: txn, key: k3, number: 28}
  - {at: 8.882884s, client: 3, do: put-if-absent, key: k5, number: 13}
  - {at: 8.882903s, client: 2, do: put, key: k7, number: 44}
  - {at: 8.888753s, client: 1, do: list, key: k5, number: 81}
  - {at: 8.894533s, client: 3, do: get, key: k5, number: 39}
  - {at: 8.947668s, client: 2, do: list, key: k3, number: 29}
  - {at: 9.298603s, client: 1, do: command, number: 202, form: list-and-swap, seed: 755105}
  - {at: 9.338434s, client: 1, do: command, number: 160, form: put, seed: 707155}
  - {at: 9.380715s, client: 1, do: txn, key: k3, number: 82}
  - {at: 9.38236s, client: 1, do: put-if-absent, key: k1, number: 55}
  - {at: 9.544376s, client: 1, do: command, number: 162, form: repeat, seed: 317373}
  - {at: 9.544376s, client: 1, do: command, number: 163, form: delete, seed: 175605}
  - {at: 9.544376s, client: 1, do: command, number: 164, form: txn, seed: 573616}
  - {at: 9.544376s, client: 1, do: command, number: 165, form: repeat, seed: 416993}
  - {at: 9.544376s, client: 1, do: command, number: 166, form: put, seed: 456098}
