# With the bug preview-keeps-keys of sim/bugs (during a large delete, gets return its revision and the keys that it deletes)
# this run fails the check "linearizability".
version: 1
seed: 182
profile: standard
nodes: 3
spares: 1
safety: 13s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 20
  entry_bytes: 2000
  apply_bytes: 1
  appends_inflight: 1
  pending: 5
  uncommitted_bytes: 5000
  maintain_steps: 4
  snapshot_entries: 20
  tail_entries: 1
  segment_bytes: 1024
  history_time: 2s
  founding_version: 4
  history_spare_bytes: 1073741824
  memory_bytes: 4000
  watch_retained_bytes: 1
network:
  latency_min: 50us
  latency_max: 20ms
  duplicate_ppm: 20000
  ordered: true
disk:
  sync_min: 100us
  sync_max: 40ms
cost:
  key: 20us
  event: 20us
  kib: 20us
releases:
  older: 1
  nodes: [4]
  switches: [5.288816s, 5.312328s, 5.363296s, 6.496503s, 11.145986s, 11.672752s, 12.405648s]
clients:
  count: 16
  pipeline: 8
  sessions: true
  attempt: 500ms
  deadline: 3s
  padding_every: 3
  forward: true
  doubling: true
  watchers: 8
watches:
  slow_ppm: 50000
faults:
  - {at: 0s, for: 13s, do: cancel, ppm: 125000}
  - {at: 0s, for: 13s, do: break-forward, ppm: 62500}
  - {at: 8.87604s, for: 4.12396s, do: rolling}
operations:
  - {at: 2.01021s, client: 15, do: put, key: k1, number: 51}
  - {at: 2.133419s, client: 13, do: put, key: k2, number: 58}
  - {at: 2.137139s, client: 6, do: put-if-present, key: k2, number: 20}
  - {at: 2.15848s, client: 8, do: put, key: k1, number: 24}
  - {at: 2.274697s, client: 13, do: clear, key: k2, number: 6}
  - {at: 2.281489s, client: 10, do: clear, key: k1, number: 26}
  - {at: 2.42739s, client: 4, do: swap, key: k1, number: 45}
  - {at: 2.509219s, client: 13, do: get-at, key: k1, target: leader, number: 66}
  - {at: 2.53407s, client: 5, do: put, key: k1, number: 50}
  - {at: 2.626125s, client: 5, do: put, key: k2, number: 13}
  - {at: 2.78987s, client: 12, do: put, key: k1, target: leader, number: 67}
  - {at: 2.816224s, client: 4, do: put, key: k1, number: 3}
  - {at: 2.831121s, client: 14, do: put, key: k1, number: 104}
  - {at: 2.857262s, client: 4, do: put, key: k2, number: 16}
  - {at: 2.961844s, client: 12, do: put, key: k1, number: 23}
  - {at: 3.019441s, client: 14, do: swap, key: k1, number: 2}
  - {at: 3.067295s, client: 15, do: delete, key: k2, number: 79}
  - {at: 3.16328s, client: 7, do: put, key: k1, number: 102}
  - {at: 3.187083s, client: 11, do: get-at, key: k1, target: deposed, number: 11}
  - {at: 3.303397s, client: 9, do: swap, key: k2, number: 34}
  - {at: 3.505272s, client: 10, do: put, key: k2, number: 87}
  - {at: 3.516652s, client: 15, do: clear, key: k2, number: 59}
  - {at: 3.638072s, client: 14, do: put-if-present, key: k1, number: 107}
  - {at: 3.680812s, client: 1, do: clear, key: k2, number: 40}
  - {at: 3.80914s, client: 14, do: put-if-present, key: k1, number: 106}
  - {at: 3.909961s, client: 8, do: clear, key: k1, target: leader, number: 48}
  - {at: 3.915703s, client: 2, do: swap, key: k2, number: 15}
  - {at: 4.054595s, client: 12, do: get-at, key: k1, target: deposed, number: 105}
  - {at: 4.146322s, client: 5, do: put, key: k2, number: 46}
  - {at: 4.374144s, client: 12, do: put, key: k1, number: 88}
  - {at: 4.408542s, client: 15, do: put, key: k1, number: 22}
  - {at: 4.82105s, client: 13, do: get-at, key: k2, target: deposed, number: 100}
  - {at: 5.129055s, client: 1, do: clear, key: k2, number: 19}
  - {at: 5.140045s, client: 14, do: put-if-absent, key: k1, target: leader, number: 82}
  - {at: 5.150887s, client: 3, do: put, key: k2, number: 62}
  - {at: 5.189583s, client: 4, do: transfer, node: 3, number: 136}
  - {at: 5.19129s, client: 13, do: put, key: k1, number: 132}
  - {at: 5.191652s, client: 15, do: get-at, key: k1, node: 1, number: 133}
  - {at: 5.220298s, client: 11, do: get-at, key: k1, node: 3, number: 135}
  - {at: 5.236554s, client: 16, do: get-at, key: k1, node: 3, number: 131}
  - {at: 5.264757s, client: 13, do: put, key: k1, number: 128}
  - {at: 5.838567s, client: 11, do: put-if-present, key: k2, number: 69}
  - {at: 5.870716s, client: 5, do: put, key: k2, target: leader, number: 83}
  - {at: 5.93012s, client: 16, do: put, key: k2, target: leader, number: 17}
  - {at: 5.966572s, client: 14, do: put-if-present, key: k1, number: 38}
  - {at: 6.000154s, client: 13, do: put-if-present, key: k2, target: leader, number: 41}
  - {at: 6.050108s, client: 3, do: clear, key: k2, number: 103}
  - {at: 6.054878s, client: 2, do: put-if-present, key: k1, number: 89}
  - {at: 6.343166s, client: 6, do: put-if-present, key: k1, number: 84}
  - {at: 6.607232s, client: 11, do: swap, key: k2, number: 71}
  - {at: 6.645406s, client: 3, do: put, key: k1, number: 30}
  - {at: 6.732461s, client: 5, do: transfer, node: 1, number: 145}
  - {at: 6.791987s, client: 16, do: get-at, key: k1, node: 2, number: 138}
  - {at: 6.798984s, client: 10, do: get-at, key: k1, node: 1, number: 140}
  - {at: 6.808072s, client: 2, do: get-at, key: k1, node: 3, number: 142}
  - {at: 6.809622s, client: 16, do: put, key: k1, number: 139}
  - {at: 6.880438s, client: 11, do: put, key: k2, target: deposed, number: 118}
  - {at: 6.893933s, client: 9, do: put, key: k2, target: deposed, number: 119}
  - {at: 8.741338s, client: 12, do: swap, key: k1, number: 64}
  - {at: 8.743484s, client: 5, do: put, key: k2, target: deposed, number: 120}
  - {at: 8.863975s, client: 13, do: put, key: k1, target: deposed, number: 122}
  - {at: 8.87845s, client: 6, do: get-at, key: k1, node: 3, number: 147}
  - {at: 8.948651s, client: 15, do: get-at, key: k1, node: 3, number: 149}
  - {at: 8.951604s, client: 9, do: put, key: k2, target: deposed, number: 121}
  - {at: 8.951733s, client: 6, do: put, key: k1, number: 146}
  - {at: 8.964955s, client: 8, do: put, key: k1, number: 27}
  - {at: 9.066016s, client: 15, do: clear, key: k1, number: 14}
  - {at: 9.066923s, client: 10, do: get-at, key: k1, node: 3, number: 28}
  - {at: 9.147772s, client: 7, do: get-at, key: k2, target: deposed, number: 47}
  - {at: 9.204394s, client: 10, do: put-if-present, key: k2, target: leader, number: 1}
  - {at: 9.239645s, client: 8, do: put, key: k1, target: leader, number: 91}
  - {at: 9.350005s, client: 10, do: get-at, key: k1, target: leader, number: 65}
  - {at: 9.374352s, client: 6, do: put-if-present, key: k2, number: 73}
  - {at: 9.410983s, client: 15, do: put, key: k2, number: 112}
  - {at: 9.431127s, client: 15, do: put, key: k2, number: 4}
  - {at: 9.71434s, client: 2, do: get-at, key: k1, target: deposed, number: 43}
  - {at: 9.749429s, client: 15, do: put, key: k1, number: 61}
  - {at: 9.837371s, client: 5, do: put-if-present, key: k2, number: 90}
  - {at: 9.890485s, client: 9, do: put, key: k1, number: 76}
  - {at: 9.931345s, client: 11, do: put, key: k1, target: leader, number: 54}
  - {at: 10.059649s, client: 11, do: clear, key: k1, number: 36}
  - {at: 10.182246s, client: 6, do: put, key: k2, target: leader, number: 70}
  - {at: 10.187608s, client: 11, do: clear, key: k2, number: 57}
  - {at: 10.237744s, client: 2, do: put, key: k2, target: leader, number: 29}
  - {at: 10.355471s, client: 4, do: get-at, key: k2, target: deposed, number: 99}
  - {at: 10.445782s, client: 9, do: swap, key: k2, target: leader, number: 101}
  - {at: 10.451075s, client: 14, do: put, key: k1, target: leader, number: 63}
  - {at: 10.477045s, client: 13, do: put, key: k1, target: deposed, number: 125}
  - {at: 10.509738s, client: 13, do: delete, key: k1, number: 74}
  - {at: 10.534152s, client: 8, do: get-at, key: k1, node: 2, number: 75}
  - {at: 10.540189s, client: 12, do: swap, key: k1, target: leader, number: 81}
  - {at: 10.571155s, client: 15, do: get-at, key: k1, target: leader, number: 49}
  - {at: 10.626956s, client: 13, do: put-if-present, key: k2, target: leader, number: 52}
  - {at: 10.63456s, client: 1, do: put, key: k2, number: 77}
  - {at: 10.637357s, client: 13, do: put, key: k1, target: leader, number: 85}
  - {at: 10.68883s, client: 14, do: clear, key: k1, target: leader, number: 80}
  - {at: 10.700875s, client: 2, do: put, key: k1, number: 110}
  - {at: 10.840171s, client: 10, do: put, key: k1, target: deposed, number: 123}
  - {at: 10.848211s, client: 5, do: put, key: k2, target: deposed, number: 126}
  - {at: 10.87727s, client: 16, do: put, key: k2, target: deposed, number: 124}
  - {at: 10.909289s, client: 9, do: put, key: k1, number: 116}
  - {at: 11.03104s, client: 11, do: clear, key: k2, number: 21}
  - {at: 11.067241s, client: 11, do: put, key: k1, number: 25}
  - {at: 11.170761s, client: 10, do: get, key: k1, number: 12}
  - {at: 11.211056s, client: 15, do: put, key: k2, number: 72}
  - {at: 11.285535s, client: 1, do: get-at, key: k1, target: deposed, number: 39}
  - {at: 11.411366s, client: 2, do: put, key: k2, target: leader, number: 93}
  - {at: 11.423171s, client: 4, do: put, key: k1, target: leader, number: 109}
  - {at: 11.596851s, client: 9, do: put, key: k2, target: leader, number: 60}
  - {at: 11.61837s, client: 4, do: get-at, key: k1, target: deposed, number: 32}
  - {at: 11.848713s, client: 3, do: swap, key: k1, number: 108}
  - {at: 11.959468s, client: 9, do: put, key: k1, number: 44}
  - {at: 11.968797s, client: 14, do: clear, key: k1, number: 94}
  - {at: 11.980881s, client: 12, do: put, key: k1, number: 53}
  - {at: 12.068647s, client: 7, do: put, key: k2, target: leader, number: 96}
  - {at: 12.071257s, client: 2, do: put, key: k1, number: 56}
  - {at: 12.075354s, client: 13, do: clear, key: k2, target: leader, number: 37}
  - {at: 12.129959s, client: 8, do: past, number: 97}
  - {at: 12.188422s, client: 11, do: put, key: k2, number: 10}
  - {at: 12.192271s, client: 12, do: put, key: k2, number: 114}
  - {at: 12.224844s, client: 5, do: put, key: k1, target: leader, number: 78}
  - {at: 12.256053s, client: 4, do: get-at, key: k1, target: deposed, number: 111}
  - {at: 12.279623s, client: 1, do: put, key: k1, target: leader, number: 95}
  - {at: 12.336169s, client: 2, do: put, key: k2, number: 115}
  - {at: 12.347129s, client: 3, do: put-if-present, key: k1, number: 33}
