# A false alarm: the last put is refused by a node that cannot forward, and then waits for two silent ones.
version: 1
seed: 7000678
profile: standard
nodes: 5
spares: 1
safety: 13s
liveness: 46.8688s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 2
  request_ticks: 100
  message_bytes: 300
  inflight: 1
  apply_bytes: 300
  pending: 5
  read_retry_ticks: 1
  snapshot_entries: 5
  tail_entries: 10
  segment_bytes: 16384
network:
  latency_min: 500us
  latency_max: 20ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 40ms
peers:
  found: true
clients:
  count: 8
  pipeline: 8
  sessions: true
  attempt: 8s
  deadline: 8s
  forward: true
faults:
  - {at: 0s, for: 13s, do: cancel, ppm: 125000}
  - {at: 0s, for: 13s, do: break-forward, ppm: 62500}
  - {at: 44.953ms, for: 913.259ms, do: crash, node: "1"}
  - {at: 479.857ms, for: 1.519665s, do: client-cut, node: follower}
  - {at: 1.072341s, for: 2.501288s, do: pause, node: rising}
  - {at: 1.678485s, for: 7.525317s, do: lose, message: MsgAppResp, ppm: 1000000}
  - {at: 3.745731s, for: 69.725ms, do: wipe, node: leader}
  - {at: 4.073569s, for: 18.697ms, do: pause, node: follower}
  - {at: 4.575064s, for: 25.159ms, do: drift, node: leader, ppm: 400000}
  - {at: 5.884945s, for: 83.03ms, do: isolate, node: follower}
  - {at: 6.628898s, for: 1.368919s, do: busy, node: follower}
  - {at: 7.105597s, for: 639.788ms, do: crash, node: rising}
  - {at: 11.139441s, do: cut-forward, node: follower, stays: true}
operations:
  - {at: 123.026ms, client: 4, do: put, key: k6, number: 113}
  - {at: 813.815ms, client: 6, do: txn, key: k5, number: 57}
  - {at: 1.133354s, client: 2, do: get, key: k3, number: 65}
  - {at: 1.486295s, client: 2, do: get, key: k8, number: 11}
  - {at: 1.927996s, client: 4, do: delete, key: k6, number: 80}
  - {at: 2.438607s, client: 8, do: put, key: k6, number: 7}
  - {at: 2.439366s, client: 8, do: get, key: k8, number: 88}
  - {at: 2.738268s, client: 6, do: delete, key: k2, number: 105}
  - {at: 2.972602s, client: 5, do: get, key: k5, number: 77}
  - {at: 3.202478s, client: 3, do: get-at, key: k1, node: 5, number: 111}
  - {at: 3.211132s, client: 3, do: txn, key: k7, number: 2}
  - {at: 3.358123s, client: 8, do: delete, key: k1, number: 99}
  - {at: 3.447969s, client: 2, do: put, key: k2, number: 36}
  - {at: 3.762232s, client: 6, do: transfer, node: 1, number: 124}
  - {at: 3.929672s, client: 5, do: list, key: k7, number: 23}
  - {at: 3.931052s, client: 2, do: list, key: k4, number: 72}
  - {at: 4.293259s, client: 3, do: get-stale, key: k1, node: 5, number: 33}
  - {at: 4.381745s, client: 7, do: transfer, node: 4, number: 123}
  - {at: 4.636991s, client: 4, do: list, key: k3, number: 76}
  - {at: 5.002078s, client: 6, do: get-at, key: k8, node: 4, number: 98}
  - {at: 5.210682s, client: 1, do: list, key: k4, number: 39}
  - {at: 5.210905s, client: 3, do: txn, key: k2, number: 70}
  - {at: 5.211308s, client: 7, do: delete, key: k7, number: 66}
  - {at: 5.211608s, client: 3, do: list, key: k6, number: 110}
  - {at: 5.211638s, client: 7, do: list, key: k1, number: 117}
  - {at: 5.211674s, client: 5, do: put, key: k2, number: 75}
  - {at: 5.211829s, client: 3, do: put, key: k7, number: 35}
  - {at: 5.212559s, client: 6, do: put, key: k3, number: 49}
  - {at: 5.213104s, client: 1, do: list, key: k8, number: 56}
  - {at: 5.213591s, client: 3, do: list, key: k6, number: 28}
  - {at: 5.213773s, client: 4, do: delete, key: k8, number: 16}
  - {at: 5.213913s, client: 7, do: clear, key: k6, number: 91}
  - {at: 5.213953s, client: 7, do: past, number: 1}
  - {at: 5.213979s, client: 4, do: delete-swap, key: k2, number: 22}
  - {at: 5.214252s, client: 6, do: put, key: k4, number: 64}
  - {at: 5.214345s, client: 8, do: txn, key: k1, number: 26}
  - {at: 5.214838s, client: 2, do: list, key: k1, number: 42}
  - {at: 5.215096s, client: 3, do: put, key: k2, number: 14}
  - {at: 5.215131s, client: 5, do: put, key: k4, number: 62}
  - {at: 5.215217s, client: 2, do: put, key: k4, number: 45}
  - {at: 5.215339s, client: 3, do: pages, node: 5, number: 108}
  - {at: 5.215345s, client: 6, do: get, key: k6, number: 94}
  - {at: 5.215771s, client: 5, do: put, key: k2, number: 3}
  - {at: 5.216065s, client: 2, do: put, key: k5, number: 38}
  - {at: 5.216081s, client: 5, do: delete, key: k8, number: 19}
  - {at: 5.216101s, client: 5, do: put, key: k2, number: 96}
  - {at: 5.216377s, client: 8, do: clear, key: k6, number: 73}
  - {at: 5.21654s, client: 4, do: list, key: k8, number: 50}
  - {at: 5.216819s, client: 1, do: txn, key: k4, number: 83}
  - {at: 5.216826s, client: 8, do: list, key: k3, number: 59}
  - {at: 5.216946s, client: 2, do: txn, key: k7, number: 79}
  - {at: 5.217355s, client: 2, do: get, key: k1, number: 9}
  - {at: 5.217531s, client: 8, do: txn, key: k2, number: 5}
  - {at: 5.217705s, client: 5, do: delete, key: k6, number: 24}
  - {at: 5.218253s, client: 8, do: list, key: k5, number: 43}
  - {at: 5.218286s, client: 6, do: delete, key: k2, number: 30}
  - {at: 5.218332s, client: 8, do: txn, key: k7, number: 44}
  - {at: 5.219241s, client: 7, do: get-at, key: k5, node: 1, number: 84}
  - {at: 5.219326s, client: 7, do: past, number: 41}
  - {at: 5.219332s, client: 5, do: put, key: k3, number: 6}
  - {at: 5.219369s, client: 3, do: get-stale, key: k7, node: 2, number: 112}
  - {at: 5.219508s, client: 6, do: txn, key: k8, number: 8}
  - {at: 5.219804s, client: 5, do: txn, key: k8, number: 31}
  - {at: 5.219843s, client: 1, do: list, key: k6, number: 51}
  - {at: 5.220135s, client: 5, do: list, key: k3, number: 34}
  - {at: 5.243312s, client: 3, do: delete, key: k8, number: 25}
  - {at: 5.304526s, client: 5, do: add, node: 6, number: 118}
  - {at: 5.400962s, client: 5, do: put, key: k3, number: 4}
  - {at: 5.966326s, client: 2, do: clear, key: k3, number: 29}
  - {at: 6.162964s, client: 6, do: promote, node: 6, number: 121}
  - {at: 6.225944s, client: 5, do: txn, key: k5, number: 90}
  - {at: 6.25513s, client: 5, do: clear, key: k8, number: 78}
  - {at: 6.36748s, client: 7, do: get, key: k5, number: 12}
  - {at: 6.409089s, client: 2, do: promote, node: 6, number: 120}
  - {at: 6.656798s, client: 1, do: promote, node: 6, number: 119}
  - {at: 6.851737s, client: 3, do: put, key: k5, number: 54}
  - {at: 7.801166s, client: 3, do: put, key: k6, number: 15}
  - {at: 7.841486s, client: 6, do: transfer, number: 125}
  - {at: 8.268857s, client: 7, do: put, key: k2, number: 115}
  - {at: 9.106845s, client: 4, do: get, key: k2, number: 81}
  - {at: 9.345597s, client: 2, do: txn, key: k6, number: 92}
  - {at: 9.686538s, client: 5, do: list, key: k3, number: 71}
  - {at: 9.686917s, client: 1, do: get-at, key: k7, node: 2, number: 85}
  - {at: 9.687051s, client: 7, do: put, key: k5, number: 95}
  - {at: 9.687207s, client: 2, do: put, key: k4, number: 20}
  - {at: 9.687212s, client: 8, do: txn, key: k5, number: 40}
  - {at: 9.687808s, client: 8, do: put, key: k4, number: 27}
  - {at: 9.688441s, client: 7, do: list, key: k8, number: 48}
  - {at: 9.688558s, client: 4, do: txn, key: k1, number: 114}
  - {at: 9.688602s, client: 3, do: get-at, key: k2, node: 3, number: 55}
  - {at: 9.688751s, client: 3, do: get, key: k3, number: 21}
  - {at: 9.689738s, client: 2, do: put, key: k1, number: 67}
  - {at: 9.689818s, client: 4, do: txn, key: k6, number: 69}
  - {at: 9.690155s, client: 7, do: get, key: k5, number: 109}
  - {at: 9.690404s, client: 7, do: put, key: k1, number: 82}
  - {at: 9.691382s, client: 6, do: clear, key: k8, number: 116}
  - {at: 9.691723s, client: 5, do: get-at, key: k6, node: 3, number: 87}
  - {at: 9.691937s, client: 2, do: put, key: k1, number: 52}
  - {at: 9.692188s, client: 1, do: list, key: k3, number: 104}
  - {at: 9.692324s, client: 8, do: get, key: k1, number: 60}
  - {at: 9.692566s, client: 6, do: put, key: k7, number: 63}
  - {at: 9.692773s, client: 1, do: txn, key: k3, number: 106}
  - {at: 9.693006s, client: 8, do: get, key: k8, number: 61}
  - {at: 9.693416s, client: 3, do: put, key: k3, number: 93}
  - {at: 9.69354s, client: 3, do: delete, key: k6, number: 47}
  - {at: 9.693552s, client: 3, do: put, key: k3, number: 18}
  - {at: 9.693675s, client: 4, do: put, key: k6, number: 68}
  - {at: 9.693719s, client: 1, do: list, key: k5, number: 89}
  - {at: 9.694149s, client: 7, do: put, key: k4, number: 103}
  - {at: 9.69425s, client: 3, do: put, key: k5, number: 86}
  - {at: 9.694481s, client: 4, do: list, key: k8, number: 17}
  - {at: 9.69479s, client: 7, do: put, key: k5, number: 97}
  - {at: 9.694811s, client: 5, do: delete, key: k8, number: 101}
  - {at: 9.694836s, client: 7, do: put, key: k4, number: 37}
  - {at: 9.694969s, client: 2, do: put, key: k1, number: 53}
  - {at: 9.69528s, client: 3, do: txn, key: k7, number: 107}
  - {at: 9.695595s, client: 3, do: put, key: k3, number: 100}
  - {at: 9.695844s, client: 2, do: list, key: k1, number: 10}
  - {at: 9.695873s, client: 7, do: get, key: k1, number: 46}
  - {at: 9.695979s, client: 2, do: list, key: k3, number: 13}
  - {at: 9.813508s, client: 6, do: remove, node: 3, number: 122}
  - {at: 9.877675s, client: 5, do: txn, key: k6, number: 32}
  - {at: 10.041561s, client: 8, do: delete, key: k2, number: 74}
  - {at: 12.000733s, client: 3, do: put, key: k2, number: 58}
  - {at: 12.445408s, client: 6, do: pages, node: 1, number: 102}
