# Once showed: a node that had lost its directory was removed, and a last heartbeat, meant for what it had been, reached it and made it panic.
version: 1
seed: 13983
profile: standard
nodes: 5
spares: 2
safety: 25.1s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  message_bytes: 1
  appends_inflight: 1
  read_retry_ticks: 1
  snapshot_entries: 20
  tail_entries: 1000
  segment_bytes: 65536
network:
  latency_min: 50us
  latency_max: 5ms
  loss_ppm: 1000
  duplicate_ppm: 1000
  ordered: true
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 3
  pipeline: 1
  sessions: true
  attempt: 500ms
  deadline: 5s
faults:
  - {at: 0s, for: 25.1s, do: cancel, ppm: 125000}
  - {at: 1.9s, do: rot, node: "4", part: identity}
  - {at: 16.5s, for: 6.429372s, do: ring}
  - {at: 20.6s, do: clock-jump, node: "1", latency: 14.205ms}
  - {at: 25s, do: wipe, node: "6"}
operations:
  - {at: 0s, client: 3, do: put, key: k1, number: 6}
  - {at: 0s, client: 3, do: put, key: k1, number: 7}
  - {at: 80ms, client: 1, do: delete, key: k1, number: 1}
  - {at: 500ms, client: 2, do: get-at, key: k1, node: 2, number: 5}
  - {at: 500ms, client: 2, do: put, key: k1, number: 8}
  - {at: 1s, client: 1, do: put, key: k1, number: 9}
  - {at: 3.457s, client: 3, do: delete, key: k1, number: 16}
  - {at: 4s, client: 2, do: get, key: k1, number: 18}
  - {at: 4s, client: 3, do: get, key: k1, number: 23}
  - {at: 4.5s, client: 3, do: delete, key: k1, number: 20}
  - {at: 4.58s, client: 2, do: get, key: k1, number: 19}
  - {at: 4.582s, client: 1, do: put, key: k1, number: 22}
  - {at: 5.5s, client: 3, do: delete, key: k1, number: 34}
  - {at: 5.528s, client: 3, do: put, key: k1, number: 25}
  - {at: 5.528s, client: 3, do: put, key: k1, number: 26}
  - {at: 5.528s, client: 3, do: get, key: k1, number: 27}
  - {at: 5.528s, client: 1, do: put, key: k1, number: 28}
  - {at: 5.528s, client: 1, do: put, key: k1, number: 29}
  - {at: 5.528s, client: 3, do: put, key: k1, number: 30}
  - {at: 5.528s, client: 3, do: put, key: k1, number: 31}
  - {at: 5.54s, client: 2, do: put, key: k1, number: 32}
  - {at: 5.56s, client: 3, do: put, key: k1, number: 35}
  - {at: 5.56s, client: 3, do: put, key: k1, number: 36}
  - {at: 5.56s, client: 1, do: put, key: k1, number: 37}
  - {at: 5.56s, client: 3, do: put, key: k1, number: 38}
  - {at: 6s, client: 3, do: put, key: k1, number: 39}
  - {at: 6.13s, client: 1, do: put, key: k1, number: 40}
  - {at: 6.13s, client: 1, do: get, key: k1, number: 41}
  - {at: 7s, client: 3, do: delete, key: k1, number: 45}
  - {at: 7s, client: 3, do: get, key: k1, number: 51}
  - {at: 7s, client: 3, do: get, key: k1, number: 53}
  - {at: 7s, client: 3, do: get, key: k1, number: 55}
  - {at: 7s, client: 3, do: put, key: k1, number: 57}
  - {at: 7s, client: 2, do: get-stale, key: k1, node: 1, number: 62}
  - {at: 7.078954s, client: 2, do: put, key: k1, number: 44}
  - {at: 7.518559s, client: 2, do: put, key: k1, number: 46}
  - {at: 7.53s, client: 2, do: delete, key: k1, number: 48}
  - {at: 7.539s, client: 1, do: put, key: k1, number: 47}
  - {at: 7.539s, client: 1, do: get, key: k1, number: 49}
  - {at: 7.54s, client: 2, do: delete, key: k1, number: 50}
  - {at: 7.54s, client: 1, do: get, key: k1, number: 54}
  - {at: 7.55s, client: 1, do: put, key: k1, number: 56}
  - {at: 7.55s, client: 1, do: put, key: k1, number: 58}
  - {at: 7.55s, client: 2, do: get, key: k1, number: 59}
  - {at: 7.55s, client: 2, do: put, key: k1, number: 60}
  - {at: 7.55s, client: 2, do: delete, key: k1, number: 61}
  - {at: 8s, client: 3, do: get, key: k1, number: 65}
  - {at: 8s, client: 3, do: put, key: k1, number: 66}
  - {at: 8.56s, client: 1, do: delete, key: k1, number: 64}
  - {at: 9s, client: 2, do: put, key: k1, number: 67}
  - {at: 9s, client: 1, do: get-at, key: k1, node: 2, number: 68}
  - {at: 10s, client: 3, do: put, key: k1, number: 70}
  - {at: 10s, client: 3, do: get, key: k1, number: 72}
  - {at: 10s, client: 1, do: delete, key: k1, number: 73}
  - {at: 10s, client: 3, do: get-at, key: k1, node: 2, number: 74}
  - {at: 10.704s, client: 1, do: put, key: k1, number: 69}
  - {at: 10.704s, client: 1, do: put, key: k1, number: 71}
  - {at: 11.4s, client: 1, do: get, key: k1, number: 75}
  - {at: 13.17s, client: 3, do: put, key: k1, number: 79}
  - {at: 13.17s, client: 3, do: get, key: k1, number: 80}
  - {at: 13.3s, client: 3, do: add, node: 6, number: 81}
  - {at: 13.668487s, client: 3, do: delete, key: k1, number: 83}
  - {at: 13.668811s, client: 1, do: get, key: k1, number: 84}
  - {at: 13.668879s, client: 1, do: put, key: k1, number: 85}
  - {at: 13.669s, client: 1, do: get, key: k1, number: 87}
  - {at: 13.8s, client: 3, do: get, key: k1, number: 90}
  - {at: 13.826s, client: 1, do: get, key: k1, number: 88}
  - {at: 14s, client: 1, do: get, key: k1, number: 93}
  - {at: 14.32s, client: 3, do: put, key: k1, number: 92}
  - {at: 14.36s, client: 1, do: put, key: k1, number: 95}
  - {at: 14.364793s, client: 1, do: put, key: k1, number: 96}
  - {at: 14.364833s, client: 3, do: get, key: k1, number: 97}
  - {at: 14.543045s, client: 3, do: put, key: k1, number: 98}
  - {at: 15.135707s, client: 1, do: put, key: k1, number: 99}
  - {at: 15.135752s, client: 1, do: get, key: k1, number: 100}
  - {at: 15.135752s, client: 3, do: get-at, key: k1, node: 1, number: 101}
  - {at: 15.135964s, client: 1, do: put, key: k1, number: 102}
  - {at: 15.136403s, client: 3, do: get, key: k1, number: 104}
  - {at: 15.136556s, client: 3, do: put, key: k1, number: 105}
  - {at: 15.360056s, client: 1, do: promote, node: 6, number: 106}
  - {at: 15.4312s, client: 1, do: put, key: k1, number: 107}
  - {at: 15.598401s, client: 3, do: promote, node: 6, number: 108}
  - {at: 15.675604s, client: 3, do: put, key: k1, number: 109}
  - {at: 15.679832s, client: 1, do: put, key: k1, number: 110}
  - {at: 17.079524s, client: 1, do: put, key: k1, number: 111}
  - {at: 17.159319s, client: 3, do: get, key: k1, number: 112}
  - {at: 17.160185s, client: 3, do: put, key: k1, number: 113}
  - {at: 17.19039s, client: 3, do: delete, key: k1, number: 114}
  - {at: 17.190473s, client: 3, do: put, key: k1, number: 115}
  - {at: 17.190823s, client: 3, do: get-at, key: k1, node: 4, number: 116}
  - {at: 17.650404s, client: 1, do: put, key: k1, number: 117}
  - {at: 18.079046s, client: 1, do: put, key: k1, number: 118}
  - {at: 18.079531s, client: 1, do: put, key: k1, number: 119}
  - {at: 18.07956s, client: 1, do: put, key: k1, number: 120}
  - {at: 18.117777s, client: 1, do: put, key: k1, number: 121}
  - {at: 18.532732s, client: 3, do: add, node: 7, number: 122}
  - {at: 19.328575s, client: 3, do: put, key: k1, number: 123}
  - {at: 19.328637s, client: 3, do: get, key: k1, number: 124}
  - {at: 20.496955s, client: 3, do: remove, node: 6, number: 125}
  - {at: 20.850005s, client: 1, do: put, key: k1, number: 126}
  - {at: 20.954793s, client: 1, do: put, key: k1, number: 127}
  - {at: 21.134087s, client: 1, do: get, key: k1, number: 128}
  - {at: 23.043604s, client: 1, do: get, key: k1, number: 129}
  - {at: 23.043722s, client: 1, do: get, key: k1, number: 130}
