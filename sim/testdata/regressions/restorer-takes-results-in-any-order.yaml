# With the bug restorer-takes-results-in-any-order of sim/bugs (a snapshot whose session results are out of order is restored)
# this run fails the check "restore".
version: 1
seed: 136
profile: standard
nodes: 4
spares: 2
safety: 12s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 20
  entry_commands: 3
  message_bytes: 1
  pending: 2
  read_retry_ticks: 2
  maintain_steps: 4
  snapshot_entries: 50
  tail_entries: 1000
  segment_bytes: 16384
  lease_reads: true
  avoid_slow_nodes: true
network:
  latency_min: 50us
  latency_max: 1ms
  duplicate_ppm: 1000
  reorder_max: 5ms
disk:
  sync_min: 100us
  sync_max: 10ms
clients:
  count: 8
  pipeline: 4
  sessions: true
  attempt: 2s
  deadline: 6s
  doubling: true
faults:
  - {at: 0s, for: 12s, do: late, ppm: 250000, latency: 30ms}
  - {at: 0s, for: 12s, do: cancel, ppm: 125000}
  - {at: 120.876ms, for: 1.143479s, do: clog, node: rising, peer: "4"}
  - {at: 664.368ms, for: 760.219ms, do: disk-low, node: follower}
  - {at: 1.714071s, for: 591.879ms, do: crash, node: rising}
  - {at: 3.34432s, for: 13.786ms, do: crash-all}
  - {at: 4.239191s, for: 1.222904s, do: one-way, node: leader}
  - {at: 4.383551s, for: 450.69ms, do: one-way, node: rising}
  - {at: 4.834503s, for: 1.039675s, do: crash, node: leader}
  - {at: 4.955496s, for: 1.397684s, do: one-way, node: leader}
  - {at: 5.039903s, for: 154.657ms, do: crash-at, node: leader, op: persisted, nth: 3}
  - {at: 5.087744s, for: 2.911783s, do: disk-low, node: any}
  - {at: 5.289457s, for: 335.766ms, do: isolate, node: rising}
  - {at: 5.507375s, for: 882.406ms, do: crash, node: rising}
  - {at: 5.580731s, for: 1.207053s, do: crash-at, node: leader, op: persisted, nth: 1}
  - {at: 5.624584s, for: 6.416672s, do: rot, node: rising, part: tail}
  - {at: 5.640743s, for: 844.238ms, do: one-way, node: leader}
  - {at: 6.136237s, for: 175.904ms, do: crash-at, node: leader, op: persisted, nth: 3}
  - {at: 6.178215s, for: 320.321ms, do: crash-at, node: leader, op: persisted, nth: 2}
  - {at: 6.907815s, for: 202.076ms, do: crash, node: leader}
  - {at: 7.587496s, for: 1.030841s, do: pause, node: leader}
  - {at: 7.966571s, for: 1.35696s, do: disk-slow, node: leader, latency: 787.319ms}
  - {at: 8.113405s, for: 176.739ms, do: rot, node: leader, part: end}
  - {at: 8.804521s, for: 853.433ms, do: duplicate, ppm: 200000}
  - {at: 9.670099s, for: 466.4ms, do: pause, node: rising}
  - {at: 10.242903s, for: 1.114495s, do: one-way, node: follower}
operations:
  - {at: 1.258177s, client: 3, do: delete-swap, key: k1, number: 25}
  - {at: 3.047714s, client: 3, do: delete, key: k5, number: 107}
  - {at: 3.12291s, client: 1, do: put, key: k5, number: 69}
  - {at: 3.341066s, client: 7, do: delete, key: k8, number: 106}
  - {at: 3.55683s, client: 2, do: put, key: k7, number: 54}
  - {at: 3.557578s, client: 1, do: delete-swap, key: k2, number: 71}
  - {at: 3.571363s, client: 3, do: put, key: k6, number: 79}
  - {at: 3.593677s, client: 1, do: delete, key: k1, number: 14}
  - {at: 3.598323s, client: 3, do: swap, key: k6, number: 67}
  - {at: 3.636697s, client: 6, do: put, key: k5, target: deposed, number: 110}
  - {at: 3.655287s, client: 8, do: delete-swap, key: k4, number: 77}
  - {at: 3.684587s, client: 1, do: put, key: k6, target: deposed, number: 111}
  - {at: 3.755541s, client: 5, do: swap, key: k8, number: 55}
  - {at: 3.808523s, client: 4, do: delete, key: k3, number: 101}
  - {at: 3.841065s, client: 4, do: swap, key: k1, target: leader, number: 34}
  - {at: 3.85236s, client: 3, do: get-at, key: k2, target: deposed, number: 4}
  - {at: 3.868073s, client: 4, do: get, key: k1, number: 35}
  - {at: 3.926915s, client: 4, do: clear, key: k5, number: 96}
  - {at: 4.186885s, client: 2, do: delete, key: k7, target: leader, number: 22}
  - {at: 4.20208s, client: 5, do: get, key: k1, number: 59}
  - {at: 4.29033s, client: 2, do: get-at, key: k3, target: deposed, number: 43}
  - {at: 4.352169s, client: 1, do: delete-swap, key: k3, number: 86}
  - {at: 4.370741s, client: 5, do: put, key: k4, target: deposed, number: 117}
  - {at: 4.387544s, client: 7, do: delete, key: k4, number: 17}
  - {at: 4.391236s, client: 8, do: delete, key: k2, number: 41}
  - {at: 4.436896s, client: 2, do: put, key: k6, target: deposed, number: 116}
  - {at: 4.455282s, client: 1, do: delete, key: k1, number: 73}
  - {at: 4.486831s, client: 4, do: put, key: k8, target: deposed, number: 118}
  - {at: 4.53821s, client: 8, do: swap, key: k6, number: 78}
  - {at: 4.812916s, client: 5, do: get-at, key: k6, target: deposed, number: 47}
  - {at: 4.877306s, client: 6, do: clear, key: k2, target: leader, number: 84}
  - {at: 4.914846s, client: 3, do: put, key: k1, target: deposed, number: 119}
  - {at: 4.954817s, client: 6, do: get-at, key: k8, target: deposed, number: 97}
  - {at: 5.037569s, client: 2, do: put, key: k4, target: leader, number: 21}
  - {at: 5.068897s, client: 3, do: put, key: k5, target: deposed, number: 120}
  - {at: 5.071242s, client: 3, do: get-at, key: k1, target: deposed, number: 24}
  - {at: 5.159977s, client: 1, do: put, key: k6, target: deposed, number: 121}
  - {at: 5.172133s, client: 3, do: put, key: k3, target: leader, number: 83}
  - {at: 5.23534s, client: 2, do: put, key: k3, number: 2}
  - {at: 5.301598s, client: 4, do: clear, key: k5, number: 63}
  - {at: 5.35545s, client: 1, do: put, key: k5, number: 99}
  - {at: 5.383606s, client: 8, do: clear, key: k4, target: leader, number: 87}
  - {at: 5.402975s, client: 1, do: delete, key: k1, number: 46}
  - {at: 5.429767s, client: 5, do: clear, key: k1, target: leader, number: 98}
  - {at: 5.448347s, client: 4, do: clear, key: k8, target: leader, number: 57}
  - {at: 5.46962s, client: 7, do: list, key: k8, number: 58}
  - {at: 5.512233s, client: 8, do: get-at, key: k8, target: leader, number: 49}
  - {at: 5.552181s, client: 8, do: get-at, key: k6, target: leader, number: 68}
  - {at: 5.555168s, client: 1, do: put, key: k1, number: 48}
  - {at: 5.581444s, client: 4, do: delete-swap, key: k5, number: 81}
  - {at: 5.586754s, client: 6, do: put, key: k2, number: 44}
  - {at: 5.634687s, client: 2, do: delete-swap, key: k5, number: 56}
  - {at: 5.686779s, client: 1, do: put, key: k7, target: deposed, number: 115}
  - {at: 5.721756s, client: 6, do: put, key: k1, target: deposed, number: 112}
  - {at: 5.742342s, client: 2, do: put, key: k7, target: deposed, number: 114}
  - {at: 5.76959s, client: 8, do: clear, key: k8, number: 3}
  - {at: 5.773378s, client: 6, do: clear, key: k5, number: 6}
  - {at: 5.775146s, client: 5, do: put, key: k1, number: 70}
  - {at: 5.776817s, client: 6, do: delete, key: k4, number: 95}
  - {at: 5.793658s, client: 1, do: put, key: k8, target: deposed, number: 113}
  - {at: 5.798156s, client: 6, do: delete-swap, key: k3, number: 62}
  - {at: 5.798643s, client: 2, do: get, key: k5, number: 31}
  - {at: 5.807413s, client: 7, do: put, key: k5, target: leader, number: 92}
  - {at: 5.813303s, client: 3, do: get-at, key: k5, node: 1, number: 7}
  - {at: 6.027297s, client: 4, do: put, key: k3, target: leader, number: 45}
  - {at: 6.057469s, client: 8, do: get-at, key: k4, target: deposed, number: 9}
  - {at: 6.071342s, client: 6, do: get-at, key: k7, target: deposed, number: 36}
  - {at: 6.079031s, client: 4, do: get-at, key: k6, target: deposed, number: 80}
  - {at: 6.372132s, client: 2, do: swap, key: k3, target: leader, number: 27}
  - {at: 6.485981s, client: 1, do: put, key: k3, number: 26}
  - {at: 6.546289s, client: 8, do: get, key: k6, number: 39}
  - {at: 6.603741s, client: 3, do: delete, key: k4, number: 76}
  - {at: 6.609845s, client: 8, do: clear, key: k8, number: 103}
  - {at: 6.644638s, client: 7, do: get-at, key: k8, node: 3, number: 104}
  - {at: 6.659386s, client: 5, do: swap, key: k4, target: leader, number: 65}
  - {at: 6.694994s, client: 8, do: delete, key: k5, number: 60}
  - {at: 6.703295s, client: 4, do: get-stale, key: k5, node: 6, number: 61}
  - {at: 6.719738s, client: 5, do: get, key: k4, number: 66}
  - {at: 6.732422s, client: 4, do: clear, key: k3, number: 18}
  - {at: 6.757279s, client: 5, do: put, key: k7, number: 102}
  - {at: 7.293132s, client: 2, do: put, key: k1, number: 5}
  - {at: 8.183446s, client: 1, do: swap, key: k7, number: 88}
  - {at: 8.186044s, client: 4, do: swap, key: k8, number: 8}
  - {at: 8.584726s, client: 6, do: clear, key: k1, number: 64}
  - {at: 8.755178s, client: 8, do: clear, key: k7, number: 52}
  - {at: 8.756373s, client: 3, do: delete, key: k7, number: 32}
  - {at: 8.757684s, client: 4, do: put, key: k4, number: 40}
  - {at: 8.759719s, client: 5, do: clear, key: k5, number: 89}
  - {at: 8.763111s, client: 5, do: put, key: k6, number: 13}
  - {at: 8.795456s, client: 3, do: get, key: k7, number: 53}
  - {at: 8.798955s, client: 2, do: get, key: k7, number: 33}
  - {at: 11.225888s, client: 4, do: delete-swap, key: k5, number: 15}
  - {at: 11.229178s, client: 8, do: put, key: k7, number: 20}
  - {at: 11.22921s, client: 3, do: delete, key: k1, number: 82}
  - {at: 11.229559s, client: 4, do: swap, key: k1, target: leader, number: 75}
  - {at: 11.254418s, client: 4, do: clear, key: k6, number: 51}
  - {at: 11.255471s, client: 1, do: put, key: k4, number: 93}
  - {at: 11.269582s, client: 3, do: delete, key: k5, number: 11}
  - {at: 11.271021s, client: 5, do: get-at, key: k7, target: deposed, number: 100}
  - {at: 11.280375s, client: 4, do: clear, key: k2, target: leader, number: 42}
  - {at: 11.286553s, client: 3, do: get-at, key: k5, target: deposed, number: 108}
  - {at: 11.300967s, client: 2, do: delete, key: k5, target: leader, number: 90}
  - {at: 11.302646s, client: 3, do: get-at, key: k2, target: deposed, number: 50}
  - {at: 11.307478s, client: 6, do: delete-swap, key: k6, number: 85}
  - {at: 11.313903s, client: 2, do: get, key: k4, number: 94}
  - {at: 11.317567s, client: 5, do: clear, key: k3, number: 10}
  - {at: 11.319944s, client: 2, do: put, key: k1, target: deposed, number: 109}
  - {at: 11.320685s, client: 7, do: swap, key: k8, number: 12}
  - {at: 11.325966s, client: 2, do: get-at, key: k7, target: deposed, number: 72}
  - {at: 11.329677s, client: 8, do: get-at, key: k3, target: deposed, number: 23}
  - {at: 11.332813s, client: 7, do: put, key: k4, number: 1}
  - {at: 11.336983s, client: 2, do: get-at, key: k4, target: leader, number: 105}
  - {at: 11.341695s, client: 5, do: delete-swap, key: k3, number: 74}
  - {at: 11.341736s, client: 2, do: clear, key: k6, target: leader, number: 29}
  - {at: 11.341888s, client: 4, do: clear, key: k2, number: 28}
  - {at: 11.34261s, client: 3, do: delete, key: k8, number: 16}
  - {at: 11.343971s, client: 2, do: put, key: k2, target: leader, number: 37}
  - {at: 11.344862s, client: 7, do: get, key: k5, number: 91}
  - {at: 11.344903s, client: 8, do: get, key: k2, number: 38}
  - {at: 11.346928s, client: 2, do: get-at, key: k5, target: deposed, number: 19}
  - {at: 11.403041s, client: 5, do: get, key: k6, number: 30}
