# Once showed: a check took a node for stuck that applied one entry over many steps.
# Shrunk from seed 2089868920 (etcd): fails with applied: n1 has applied 35, and nothing keeps it from applying up to 36
# A simulated run. Start it with `lockstep sim --plan FILE`; edit it at will.
version: 1
seed: 2089868920
profile: etcd
nodes: 1
spares: 2
safety: 19.718s
liveness: 150.1132s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  apply_bytes: 1
  uncommitted_bytes: 500
  maintain_steps: 4
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 1024
network:
  latency_min: 50us
  latency_max: 5ms
  reorder_ppm: 10000
  reorder_max: 500ms
disk:
  sync_min: 100us
  sync_max: 10ms
clients:
  count: 9
  pipeline: 8
  sessions: false
  attempt: 2s
  deadline: 2s
  controllers: 4
  etcd_watchers: 1
faults:
  - {at: 0s, for: 19.718s, do: cancel, ppm: 125000}
  - {at: 4.686253s, for: 3.748ms, do: crash, node: "1"}
  - {at: 6.747056s, for: 289ms, do: disk-hang, node: "1"}
  - {at: 16.537968s, for: 2.13s, do: disk-slow, node: "1", latency: 305.739ms}
  - {at: 17.751445s, for: 542.212ms, do: pause, node: "1"}
operations:
  - {at: 3.553938s, client: 4, do: txn, key: k1, number: 255}
  - {at: 7.300158s, client: 8, do: put, key: k1, number: 68}
  - {at: 7.916852s, client: 9, do: put, key: k1, number: 17}
  - {at: 10.411961s, client: 4, do: get, key: k1, number: 67}
  - {at: 10.414404s, client: 9, do: get, key: k1, number: 71}
  - {at: 10.516768s, client: 8, do: list, key: k2, number: 104}
  - {at: 10.524414s, client: 6, do: list, key: k4, number: 200}
  - {at: 10.63198s, client: 8, do: get, key: k6, number: 274}
  - {at: 10.634342s, client: 5, do: swap, key: k7, number: 242}
  - {at: 13.580109s, client: 9, do: get, key: k7, number: 6}
  - {at: 16.744725s, client: 9, do: txn, key: k7, number: 337}
  - {at: 16.748175s, client: 8, do: get-at, key: k6, node: 1, number: 70}
  - {at: 16.946378s, client: 5, do: get, key: k4, number: 158}
  - {at: 16.95037s, client: 9, do: swap, key: k1, number: 174}
  - {at: 16.980842s, client: 8, do: put, key: k7, target: leader, number: 269}
  - {at: 16.988673s, client: 4, do: swap, key: k1, target: leader, number: 206}
  - {at: 17.008719s, client: 8, do: get-at, key: k2, target: deposed, number: 94}
  - {at: 17.073566s, client: 2, do: get-at, key: k2, target: deposed, number: 265}
  - {at: 17.125585s, client: 7, do: get-at, key: k7, target: leader, number: 175}
  - {at: 17.12702s, client: 6, do: txn, key: k1, number: 311}
  - {at: 17.157356s, client: 9, do: put, key: k1, target: leader, number: 40}
  - {at: 17.173054s, client: 1, do: get-at, key: k2, target: leader, number: 120}
  - {at: 17.179753s, client: 3, do: put, key: k7, number: 22}
  - {at: 17.206599s, client: 2, do: txn, key: k4, target: leader, number: 376}
  - {at: 17.291081s, client: 5, do: get-at, key: k6, node: 3, number: 153}
  - {at: 17.297921s, client: 3, do: txn, key: k6, number: 173}
  - {at: 17.305364s, client: 5, do: swap, key: k5, number: 164}
  - {at: 17.346764s, client: 8, do: get-at, key: k3, target: deposed, number: 387}
  - {at: 17.375488s, client: 8, do: get-at, key: k4, target: leader, number: 100}
  - {at: 17.375569s, client: 2, do: get-at, key: k7, target: deposed, number: 355}
  - {at: 17.389166s, client: 7, do: get-at, key: k6, target: leader, number: 121}
  - {at: 17.396118s, client: 6, do: txn, key: k8, target: leader, number: 208}
  - {at: 17.397021s, client: 8, do: get-at, key: k5, target: leader, number: 287}
  - {at: 17.422301s, client: 8, do: get-at, key: k6, target: leader, number: 184}
  - {at: 17.429884s, client: 7, do: txn, key: k8, target: leader, number: 169}
  - {at: 17.433947s, client: 2, do: swap, key: k4, number: 26}
  - {at: 17.46948s, client: 7, do: get-at, key: k7, node: 1, number: 316}
  - {at: 17.471307s, client: 9, do: swap, key: k7, target: leader, number: 353}
  - {at: 17.472507s, client: 3, do: get-at, key: k8, target: deposed, number: 260}
  - {at: 17.476373s, client: 4, do: txn, key: k7, target: leader, number: 357}
  - {at: 17.478231s, client: 7, do: txn, key: k4, number: 321}
  - {at: 17.479152s, client: 8, do: get-at, key: k2, target: deposed, number: 113}
  - {at: 17.51231s, client: 9, do: get-at, key: k4, target: deposed, number: 327}
  - {at: 17.547636s, client: 3, do: get-at, key: k8, node: 1, number: 370}
  - {at: 17.552258s, client: 1, do: put, key: k6, target: leader, number: 105}
  - {at: 17.552863s, client: 8, do: get-at, key: k2, target: deposed, number: 281}
  - {at: 17.700265s, client: 7, do: get-at, key: k5, node: 1, number: 14}
  - {at: 17.713958s, client: 1, do: txn, key: k4, number: 150}
  - {at: 17.722539s, client: 3, do: get-at, key: k2, node: 1, number: 358}
  - {at: 17.732514s, client: 9, do: txn, key: k3, target: leader, number: 367}
  - {at: 17.771305s, client: 8, do: swap, key: k3, number: 156}
  - {at: 17.771844s, client: 8, do: get-at, key: k7, node: 1, number: 187}
  - {at: 17.801095s, client: 5, do: put, key: k6, target: leader, number: 275}
  - {at: 17.807478s, client: 6, do: get, key: k6, number: 152}
  - {at: 17.811431s, client: 9, do: swap, key: k1, target: leader, number: 291}
  - {at: 17.826321s, client: 9, do: get-at, key: k6, node: 1, number: 253}
  - {at: 17.829253s, client: 8, do: txn, key: k3, target: leader, number: 77}
  - {at: 17.832592s, client: 4, do: get-at, key: k3, node: 1, number: 216}
  - {at: 17.834677s, client: 8, do: get-at, key: k7, target: deposed, number: 140}
  - {at: 17.847145s, client: 3, do: get-at, key: k4, target: deposed, number: 76}
  - {at: 17.849612s, client: 6, do: txn, key: k7, target: leader, number: 38}
  - {at: 17.870476s, client: 5, do: get-at, key: k4, target: deposed, number: 20}
  - {at: 17.89377s, client: 6, do: get-at, key: k1, node: 1, number: 69}
  - {at: 17.894558s, client: 3, do: get-at, key: k1, node: 1, number: 214}
  - {at: 17.904606s, client: 8, do: get, key: k1, number: 90}
  - {at: 17.906783s, client: 4, do: put, key: k8, target: leader, number: 362}
  - {at: 17.917813s, client: 9, do: get-at, key: k6, node: 1, number: 57}
  - {at: 17.918851s, client: 3, do: get-at, key: k1, node: 1, number: 292}
  - {at: 17.949736s, client: 8, do: get-at, key: k6, node: 1, number: 168}
  - {at: 17.973292s, client: 3, do: clear, key: k8, number: 363}
  - {at: 17.979108s, client: 1, do: list, key: k5, number: 118}
  - {at: 17.985771s, client: 9, do: txn, key: k2, number: 225}
  - {at: 18.00013s, client: 5, do: get-at, key: k8, node: 1, number: 137}
  - {at: 18.003736s, client: 3, do: txn, key: k5, number: 143}
  - {at: 18.005185s, client: 7, do: txn, key: k6, number: 293}
  - {at: 18.018897s, client: 9, do: get-at, key: k7, node: 1, number: 53}
  - {at: 18.019582s, client: 6, do: txn, key: k6, target: leader, number: 106}
  - {at: 18.021373s, client: 6, do: txn, key: k2, number: 235}
  - {at: 18.024284s, client: 1, do: clear, key: k5, number: 116}
  - {at: 18.057449s, client: 3, do: get-at, key: k7, node: 2, number: 98}
  - {at: 18.058677s, client: 6, do: txn, key: k3, number: 359}
  - {at: 18.061509s, client: 2, do: swap, key: k8, number: 39}
  - {at: 18.075809s, client: 3, do: swap, key: k2, number: 248}
  - {at: 18.082233s, client: 6, do: clear, key: k1, number: 155}
