# n3 never learns that it was removed, since the one peer that it knows is removed too. An etcd
# watcher that stays on its node must leave n3 after the faults.
version: 1
seed: 1100
profile: standard
nodes: 3
spares: 3
safety: 22s
liveness: 33.28556s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 2
  request_ticks: 50
  entry_bytes: 200
  message_bytes: 300
  inflight_bytes: 300
  uncommitted_bytes: 500
  snapshot_entries: 1000
  tail_entries: 1
  segment_bytes: 65536
  knobs:
    etcd_unreserved_keys: 2
network:
  latency_min: 50us
  latency_max: 20ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 10ms
clients:
  count: 7
  pipeline: 8
  sessions: false
  attempt: 500ms
  deadline: 3s
  padding: 500
  controllers: 2
  etcd_watchers: 2
etcd:
  reads: true
  admin: true
  pause: 2s
  stall_ppm: 100000
faults: []
operations:
  - {at: 1.250711s, client: 7, do: delete, key: k1, number: 59}
  - {at: 1.272141s, client: 5, do: delete, key: k1, number: 179}
  - {at: 1.274144s, client: 4, do: get, key: k1, number: 187}
  - {at: 1.279891s, client: 3, do: get, key: k1, number: 87}
  - {at: 1.283824s, client: 4, do: get, key: k1, number: 112}
  - {at: 1.288899s, client: 6, do: delete, key: k1, number: 166}
  - {at: 1.289986s, client: 5, do: put, key: k1, number: 79}
  - {at: 1.300517s, client: 1, do: get, key: k1, number: 10}
  - {at: 1.304339s, client: 5, do: get-at, key: k1, node: 6, number: 186}
  - {at: 1.31468s, client: 5, do: txn, key: k1, number: 91}
  - {at: 1.33253s, client: 3, do: get, key: k1, number: 15}
  - {at: 1.373863s, client: 5, do: put, key: k1, number: 188}
  - {at: 1.456189s, client: 1, do: get, key: k1, number: 182}
  - {at: 1.457581s, client: 4, do: delete, key: k1, number: 72}
  - {at: 1.458722s, client: 3, do: get, key: k1, number: 130}
  - {at: 1.472264s, client: 5, do: get, key: k1, number: 184}
  - {at: 1.477213s, client: 1, do: get, key: k1, number: 43}
  - {at: 1.483334s, client: 5, do: remove, node: 1, number: 200}
  - {at: 1.487995s, client: 5, do: get, key: k1, number: 14}
  - {at: 1.496668s, client: 4, do: get, key: k1, number: 160}
  - {at: 1.498926s, client: 6, do: delete, key: k1, target: leader, number: 96}
  - {at: 1.519346s, client: 1, do: get, key: k1, number: 45}
  - {at: 1.529423s, client: 7, do: delete, key: k1, number: 73}
  - {at: 1.543205s, client: 2, do: txn, key: k1, number: 172}
  - {at: 1.973656s, client: 7, do: remove, node: 1, number: 201}
  - {at: 4.118518s, client: 3, do: delete, key: k1, number: 116}
  - {at: 4.128747s, client: 1, do: get, key: k1, target: deposed, number: 95}
  - {at: 4.147381s, client: 1, do: get, key: k1, target: deposed, number: 80}
  - {at: 4.156923s, client: 6, do: get-at, key: k1, node: 6, number: 56}
  - {at: 4.165674s, client: 6, do: delete, key: k1, number: 60}
  - {at: 4.183247s, client: 2, do: get, key: k1, number: 154}
  - {at: 4.199461s, client: 7, do: delete, key: k1, number: 126}
  - {at: 4.208035s, client: 4, do: put, key: k1, number: 198}
  - {at: 4.209449s, client: 4, do: remove, node: 3, number: 203}
  - {at: 4.224332s, client: 1, do: list, key: k1, number: 52}
  - {at: 4.23765s, client: 7, do: delete, key: k1, number: 23}
  - {at: 4.237804s, client: 4, do: get, key: k1, number: 123}
  - {at: 4.240214s, client: 6, do: put, key: k1, number: 57}
  - {at: 4.256017s, client: 3, do: get, key: k1, number: 12}
  - {at: 4.256459s, client: 2, do: get-stale, key: k1, node: 2, number: 180}
  - {at: 4.262944s, client: 7, do: clear, key: k1, number: 53}
  - {at: 4.27292s, client: 5, do: clear, key: k1, number: 42}
  - {at: 4.273339s, client: 1, do: delete, key: k1, number: 143}
  - {at: 4.288793s, client: 6, do: get, key: k1, number: 61}
  - {at: 4.319731s, client: 3, do: get, key: k1, number: 41}
  - {at: 4.332706s, client: 2, do: get-at, key: k1, node: 3, number: 109}
  - {at: 4.337172s, client: 4, do: get, key: k1, target: leader, number: 107}
  - {at: 4.34792s, client: 3, do: list, key: k1, number: 97}
  - {at: 4.352902s, client: 4, do: get-at, key: k1, target: deposed, number: 113}
  - {at: 4.35715s, client: 6, do: clear, key: k1, number: 6}
  - {at: 4.36415s, client: 1, do: get-at, key: k1, target: deposed, number: 168}
  - {at: 4.382625s, client: 7, do: get-at, key: k1, node: 4, number: 28}
  - {at: 4.383983s, client: 7, do: delete, key: k1, number: 18}
  - {at: 4.391342s, client: 4, do: delete, key: k1, number: 26}
  - {at: 4.394162s, client: 3, do: get, key: k1, number: 54}
  - {at: 4.395679s, client: 7, do: delete, key: k1, target: leader, number: 114}
  - {at: 4.395908s, client: 4, do: transfer, number: 202}
  - {at: 4.396428s, client: 7, do: get-at, key: k1, target: leader, number: 2}
  - {at: 4.408425s, client: 7, do: get-at, key: k1, target: leader, number: 69}
  - {at: 4.628153s, client: 2, do: remove, node: 3, number: 204}
  - {at: 4.64855s, client: 2, do: remove, node: 3, number: 205}
  - {at: 6.745201s, client: 4, do: delete, key: k1, target: leader, number: 92}
  - {at: 6.745591s, client: 3, do: get-at, key: k1, target: deposed, number: 177}
  - {at: 6.745604s, client: 5, do: delete, key: k1, number: 120}
  - {at: 6.749023s, client: 4, do: get-at, key: k1, target: deposed, number: 191}
  - {at: 6.750431s, client: 5, do: get-at, key: k1, target: leader, number: 156}
  - {at: 6.754203s, client: 6, do: get-at, key: k1, node: 6, number: 104}
  - {at: 6.757542s, client: 6, do: delete, key: k1, target: leader, number: 3}
  - {at: 6.75767s, client: 5, do: get-at, key: k1, target: deposed, number: 17}
  - {at: 6.760057s, client: 5, do: txn, key: k1, number: 150}
  - {at: 6.762259s, client: 3, do: add, node: 4, number: 206}
  - {at: 6.762753s, client: 2, do: get-at, key: k1, target: leader, number: 40}
  - {at: 6.7637s, client: 7, do: delete, key: k1, target: leader, number: 133}
  - {at: 6.767929s, client: 4, do: get-at, key: k1, target: deposed, number: 144}
  - {at: 6.769313s, client: 2, do: list, key: k1, number: 167}
  - {at: 6.770762s, client: 7, do: get-at, key: k1, target: leader, number: 29}
  - {at: 6.771921s, client: 5, do: put, key: k1, target: leader, number: 105}
  - {at: 6.780952s, client: 7, do: put-if-absent, key: k1, number: 111}
  - {at: 6.784585s, client: 5, do: get-at, key: k1, target: deposed, number: 5}
  - {at: 6.785469s, client: 3, do: get-at, key: k1, node: 6, number: 128}
  - {at: 6.785828s, client: 4, do: get-at, key: k1, target: leader, number: 174}
  - {at: 6.786833s, client: 1, do: get-at, key: k1, node: 5, number: 157}
  - {at: 6.788769s, client: 4, do: get-at, key: k1, target: deposed, number: 4}
  - {at: 6.793707s, client: 6, do: put, key: k1, target: leader, number: 163}
  - {at: 6.794311s, client: 6, do: get-at, key: k1, target: deposed, number: 137}
  - {at: 6.797225s, client: 6, do: delete, key: k1, number: 103}
  - {at: 6.80745s, client: 4, do: delete, key: k1, number: 90}
  - {at: 11.2845s, client: 7, do: promote, node: 5, number: 216}
  - {at: 11.745997s, client: 7, do: add, node: 6, number: 217}
  - {at: 12.245997s, client: 7, do: promote, node: 6, number: 218}
  - {at: 12.91585s, client: 2, do: promote, node: 6, number: 220}
  - {at: 13.345096s, client: 4, do: promote, node: 6, number: 221}
  - {at: 14.529237s, client: 5, do: remove, node: 2, number: 222}
  - {at: 17.167717s, client: 1, do: get-at, key: k1, node: 6, number: 178}
  - {at: 17.17187s, client: 4, do: put, key: k1, number: 55}
  - {at: 17.171953s, client: 3, do: get-at, key: k1, target: deposed, number: 51}
  - {at: 17.178205s, client: 6, do: txn, key: k1, number: 58}
  - {at: 17.179643s, client: 7, do: get-at, key: k1, node: 2, number: 131}
  - {at: 17.180793s, client: 3, do: delete, key: k1, number: 20}
  - {at: 17.181298s, client: 5, do: get-at, key: k1, node: 2, number: 132}
  - {at: 17.186814s, client: 4, do: get-at, key: k1, target: deposed, number: 19}
  - {at: 17.187017s, client: 6, do: remove, node: 4, number: 223}
  - {at: 17.196052s, client: 4, do: list, key: k1, number: 101}
  - {at: 17.19829s, client: 6, do: get-at, key: k1, target: leader, number: 62}
  - {at: 17.20215s, client: 4, do: delete, key: k1, number: 122}
  - {at: 17.202504s, client: 4, do: clear, key: k1, number: 197}
  - {at: 17.210814s, client: 6, do: list, key: k1, number: 153}
  - {at: 17.213364s, client: 5, do: get-at, key: k1, target: leader, number: 140}
  - {at: 17.216571s, client: 3, do: get-at, key: k1, target: leader, number: 141}
  - {at: 17.218861s, client: 4, do: delete, key: k1, number: 155}
  - {at: 17.224111s, client: 5, do: delete, key: k1, target: leader, number: 78}
