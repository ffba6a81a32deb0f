# The check "promptness" raised a false alarm here: a transfer waited for a voter that needed a snapshot.
version: 1
seed: 9001854
profile: standard
nodes: 3
spares: 1
safety: 11.845189s
liveness: 30.14696s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 2
  request_ticks: 50
  apply_bytes: 300
  snapshot_entries: 20
  tail_entries: 1
  segment_bytes: 16384
  request_keys: 3
  knobs:
    entry_ranges: 1
    turn_work: 4
    forward_packet_bytes: 2
    frame_bytes: 2
network:
  latency_min: 500us
  latency_max: 1ms
  duplicate_ppm: 750
disk:
  sync_min: 100us
  sync_max: 10ms
cost:
  key: 20us
  event: 2us
peers:
  found: true
clients:
  count: 8
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 3s
  forward: true
faults:
  - {at: 2.458s, for: 204ms, do: partition, groups: [[2, 4], [1, 3]]}
  - {at: 2.9s, for: 1.482335s, do: isolate, node: "3"}
  - {at: 5.062308471s, for: 250us, do: crash-at, node: "3", op: rename, nth: 1}
  - {at: 7.661s, for: 4ms, do: stop, node: "1"}
operations:
  - {at: 200ms, client: 4, do: get, key: k1, number: 42}
  - {at: 200ms, client: 1, do: get-at, key: k1, node: 1, number: 18}
  - {at: 400ms, client: 3, do: get-stale, key: k1, node: 1, number: 86}
  - {at: 600ms, client: 4, do: put, key: k1, number: 103}
  - {at: 600ms, client: 7, do: get-at, key: k1, node: 2, number: 64}
  - {at: 1s, client: 6, do: get, key: k1, number: 34}
  - {at: 1s, client: 5, do: get, key: k1, number: 27}
  - {at: 1.05s, client: 1, do: put, key: k1, number: 54}
  - {at: 1.4s, client: 3, do: clear, key: k1, number: 88}
  - {at: 1.8s, client: 1, do: get, key: k1, number: 14}
  - {at: 1.9s, client: 1, do: get, key: k1, number: 48}
  - {at: 1.9s, client: 2, do: get, key: k1, number: 13}
  - {at: 1.92s, client: 8, do: get, key: k1, number: 82}
  - {at: 2s, client: 8, do: get-at, key: k1, node: 2, number: 59}
  - {at: 2s, client: 2, do: get, key: k1, number: 66}
  - {at: 2s, client: 6, do: get, key: k1, number: 7}
  - {at: 2s, client: 2, do: get, key: k1, number: 26}
  - {at: 2s, client: 5, do: get, key: k1, number: 33}
  - {at: 2.78s, client: 1, do: txn, key: '%2F', number: 99}
  - {at: 2.8s, client: 4, do: get-at, key: k1, node: 3, number: 100}
  - {at: 3s, client: 8, do: put, key: k1, target: deposed, number: 114}
  - {at: 3s, client: 5, do: txn, key: k1, number: 51}
  - {at: 3s, client: 7, do: get, key: k1, number: 47}
  - {at: 3.1s, client: 3, do: put, key: k1, number: 8}
  - {at: 3.2s, client: 2, do: get-at, key: k1, node: 2, number: 9}
  - {at: 3.3s, client: 2, do: get-at, key: k1, node: 2, number: 52}
  - {at: 3.7s, client: 2, do: get, key: k1, number: 67}
  - {at: 3.8s, client: 2, do: delete, key: '%2F', number: 43, keyed: true}
  - {at: 4s, client: 5, do: get, key: k1, number: 32}
  - {at: 4s, client: 6, do: put, key: k1, number: 40}
  - {at: 4s, client: 7, do: txn, key: k1, number: 23}
  - {at: 4s, client: 7, do: get, key: k1, number: 28}
  - {at: 4s, client: 2, do: get, key: k1, number: 20}
  - {at: 4s, client: 6, do: get, key: k1, number: 41}
  - {at: 4s, client: 1, do: get, key: k1, number: 24}
  - {at: 4s, client: 6, do: clear, key: k1, number: 104}
  - {at: 4s, client: 3, do: get, key: k1, number: 105}
  - {at: 4s, client: 2, do: put, key: k1, number: 97}
  - {at: 4s, client: 5, do: delete, key: k1, number: 37}
  - {at: 4s, client: 5, do: pages, node: 2, number: 38}
  - {at: 4s, client: 5, do: txn, key: k1, number: 5}
  - {at: 4s, client: 7, do: get, key: k1, number: 6}
  - {at: 4s, client: 8, do: past, number: 91}
  - {at: 4s, client: 6, do: put, key: k1, number: 73}
  - {at: 4s, client: 8, do: get-at, key: k1, node: 2, number: 74}
  - {at: 4s, client: 7, do: get, key: k1, number: 25}
  - {at: 4s, client: 1, do: clear, key: k1, number: 35}
  - {at: 4s, client: 8, do: get, key: k1, number: 36}
  - {at: 4s, client: 2, do: get-stale, key: k1, node: 3, number: 61}
  - {at: 5s, client: 4, do: get, key: k1, number: 12}
  - {at: 5s, client: 6, do: get, key: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx, number: 65}
  - {at: 5s, client: 5, do: get-stale, key: k1, node: 4, number: 71}
  - {at: 5s, client: 6, do: get-stale, key: k1, node: 2, number: 85}
  - {at: 5s, client: 1, do: get, key: k1, number: 70}
  - {at: 5s, client: 5, do: past, number: 31}
  - {at: 5.09s, client: 8, do: clear, key: k1, number: 11}
  - {at: 6s, client: 6, do: get-stale, key: k1, node: 1, number: 94}
  - {at: 6s, client: 6, do: put, key: k1, number: 4}
  - {at: 6s, client: 1, do: get-stale, key: k1, node: 3, number: 69}
  - {at: 6.05s, client: 1, do: put, key: k1, number: 110}
  - {at: 6.07s, client: 6, do: put, key: k1, number: 109}
  - {at: 6.08s, client: 1, do: txn, key: k1, number: 62}
  - {at: 6.095s, client: 7, do: txn, key: k1, number: 68}
  - {at: 6.099s, client: 6, do: put, key: k1, number: 112}
  - {at: 6.1s, client: 4, do: put, key: k1, number: 111}
  - {at: 6.1s, client: 6, do: get, key: k1, number: 72}
  - {at: 6.11s, client: 7, do: past, number: 63}
  - {at: 6.8s, client: 7, do: get-at, key: k1, node: 3, number: 108}
  - {at: 7s, client: 1, do: put, key: k1, number: 126}
  - {at: 7s, client: 1, do: get-at, key: k1, node: 2, number: 125}
  - {at: 7s, client: 1, do: txn, key: k1, number: 95, keyed: true}
  - {at: 7.1s, client: 3, do: get-at, key: k1, node: 2, number: 127}
  - {at: 7.151449s, client: 6, do: transfer, node: 1, number: 132}
  - {at: 7.151587s, client: 6, do: put, key: k1, number: 124}
  - {at: 7.152s, client: 5, do: get-at, key: k1, node: 2, number: 131}
  - {at: 7.156s, client: 7, do: put, key: k1, number: 130}
  - {at: 7.158s, client: 8, do: get-at, key: k1, node: 2, number: 129}
  - {at: 7.16s, client: 2, do: put, key: k1, number: 128}
  - {at: 7.2s, client: 2, do: get, key: k1, number: 96}
  - {at: 7.4s, client: 4, do: get, key: k1, number: 60}
  - {at: 7.6s, client: 5, do: txn, key: k1, number: 98, keyed: true}
  - {at: 7.649s, client: 6, do: again, number: 119}
  - {at: 7.66s, client: 6, do: get, key: k1, number: 134}
  - {at: 7.66s, client: 6, do: put, key: k1, number: 137}
  - {at: 7.664s, client: 5, do: get-at, key: k1, node: 1, number: 140}
  - {at: 7.667s, client: 7, do: put, key: k1, number: 135}
  - {at: 7.67s, client: 4, do: put, key: k1, number: 139}
  - {at: 7.67s, client: 6, do: get, key: k1, number: 136}
  - {at: 7.7s, client: 2, do: put, key: k1, target: deposed, number: 113}
  - {at: 7.77s, client: 4, do: get, key: k1, number: 93}
  - {at: 7.81s, client: 2, do: clear, key: '%2F', number: 57, keyed: true}
  - {at: 7.843s, client: 3, do: get, key: k1, number: 58}
  - {at: 7.845s, client: 4, do: get, key: k1, number: 17}
  - {at: 8s, client: 2, do: txn, key: k1, number: 55, keyed: true}
  - {at: 8s, client: 4, do: past, number: 56}
  - {at: 8.213555s, client: 8, do: get, key: k1, number: 30}
  - {at: 8.253385s, client: 6, do: get, key: k1, number: 50}
  - {at: 8.328525s, client: 1, do: get, key: k1, number: 87}
  - {at: 8.37996s, client: 4, do: txn, key: k1, number: 83, keyed: true}
  - {at: 8.393165s, client: 1, do: txn, key: k1, number: 101, keyed: true}
  - {at: 8.399929s, client: 8, do: again, number: 122}
  - {at: 8.406131s, client: 8, do: get, key: k1, number: 84}
  - {at: 8.425034s, client: 5, do: get, key: k1, number: 102}
  - {at: 8.70052s, client: 7, do: get-at, key: k1, node: 3, number: 29}
  - {at: 8.836406s, client: 7, do: again, number: 120}
  - {at: 8.875907s, client: 5, do: get, key: k1, number: 90}
  - {at: 8.913568s, client: 6, do: transfer, node: 3, number: 149}
  - {at: 8.914541s, client: 5, do: put, key: k1, number: 143}
  - {at: 8.920221s, client: 3, do: put, key: k1, number: 147}
  - {at: 8.923996s, client: 5, do: get-at, key: k1, node: 3, number: 142}
  - {at: 8.924182s, client: 6, do: put, key: k1, number: 141}
  - {at: 8.924304s, client: 8, do: get, key: k1, number: 144}
  - {at: 8.925804s, client: 4, do: put, key: k1, number: 106}
  - {at: 8.926256s, client: 8, do: get-at, key: k1, node: 2, number: 146}
  - {at: 8.975161s, client: 4, do: get, key: k1, number: 107}
  - {at: 9.060621s, client: 3, do: again, number: 121}
  - {at: 9.078051s, client: 7, do: get, key: k1, number: 92}
  - {at: 10.069678s, client: 6, do: txn, key: k1, number: 79, keyed: true}
  - {at: 10.121s, client: 8, do: get, key: k1, number: 3}
  - {at: 10.152022s, client: 3, do: transfer, node: 3, number: 158}
  - {at: 10.16055s, client: 7, do: get-at, key: k1, node: 3, number: 157}
  - {at: 10.480715s, client: 4, do: past, number: 53}
  - {at: 10.5511s, client: 5, do: put, key: k1, target: deposed, number: 117}
  - {at: 10.575681s, client: 7, do: past, number: 45}
  - {at: 10.778331s, client: 5, do: clear, key: k1, number: 1, keyed: true}
  - {at: 11.241331s, client: 7, do: transfer, number: 167}
  - {at: 11.244533s, client: 4, do: get, key: k1, number: 164}
  - {at: 11.248123s, client: 7, do: put, key: k1, number: 159}
