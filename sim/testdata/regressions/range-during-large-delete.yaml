# With the bug range-during-large-delete of sim/bugs (a range is released during a large delete, as a get is)
# this run fails the check "read".
version: 1
seed: 1
profile: standard
nodes: 3
safety: 8.568s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 3
  heartbeat_ticks: 1
  request_ticks: 50
  inflight: 2
  apply_bytes: 1
  pending: 2
  snapshot_entries: 20
  tail_entries: 1
  segment_bytes: 1024
  request_keys: 3
network:
  latency_min: 500us
  latency_max: 5ms
  loss_ppm: 20000
  reorder_ppm: 10000
  reorder_max: 5ms
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 5
  pipeline: 8
  sessions: true
  attempt: 2s
  deadline: 5s
  forward: true
faults:
  - {at: 5.942s, for: 860.327ms, do: isolate, node: "3"}
  - {at: 6.487s, for: 42ms, do: disk-full, node: "1", nth: 3}
  - {at: 6.574s, for: 1.8s, do: slow, node: "2", latency: 1ms}
  - {at: 6.8s, for: 843.802ms, do: busy, node: "2"}
operations:
  - {at: 5.947s, client: 2, do: get, key: k1, target: leader, number: 1}
  - {at: 5.956s, client: 2, do: get, key: k1, target: leader, number: 2}
  - {at: 5.957s, client: 1, do: put, key: k1, number: 3}
  - {at: 5.96s, client: 1, do: put, key: k1, number: 4}
  - {at: 5.990834s, client: 2, do: put, key: k1, target: leader, number: 5}
  - {at: 5.997s, client: 4, do: get, key: k1, number: 6}
  - {at: 6.05s, client: 4, do: get, key: k1, target: deposed, number: 7}
  - {at: 6.053918s, client: 3, do: put, key: k1, number: 8, keyed: true}
  - {at: 6.055453s, client: 4, do: put, key: k1, target: leader, number: 9}
  - {at: 6.0608s, client: 4, do: again, number: 10}
  - {at: 6.061649s, client: 3, do: put, key: k1, number: 11}
  - {at: 6.068913s, client: 4, do: put, key: k1, target: leader, number: 12}
  - {at: 6.07s, client: 4, do: get-at, key: k1, node: 3, number: 13}
  - {at: 6.087836s, client: 4, do: get, key: k1, target: deposed, number: 14}
  - {at: 6.09s, client: 2, do: put, key: k1, target: leader, number: 15}
  - {at: 6.1s, client: 2, do: put, key: k1, target: leader, number: 16}
  - {at: 6.1s, client: 2, do: put, key: k1, number: 17}
  - {at: 6.117s, client: 3, do: put, key: k1, target: leader, number: 18}
  - {at: 6.147s, client: 1, do: put, key: k1, number: 19, keyed: true}
  - {at: 6.150162s, client: 1, do: put, key: k1, target: leader, number: 20}
  - {at: 6.176s, client: 5, do: put, key: k1, target: leader, number: 21}
  - {at: 6.177s, client: 2, do: get, key: k1, target: deposed, number: 22}
  - {at: 6.199498s, client: 1, do: put, key: k1, number: 23}
  - {at: 6.2s, client: 5, do: put, key: k1, target: leader, number: 24}
  - {at: 6.2s, client: 5, do: get-at, key: k1, node: 3, number: 25}
  - {at: 6.2s, client: 3, do: put, key: k1, target: leader, number: 26}
  - {at: 6.202s, client: 2, do: put, key: k1, number: 27, keyed: true}
  - {at: 6.21099s, client: 2, do: get, key: k1, target: leader, number: 28}
  - {at: 6.215s, client: 5, do: put, key: k1, target: leader, number: 29}
  - {at: 6.254s, client: 1, do: get, key: k1, target: leader, number: 30}
  - {at: 6.269806s, client: 2, do: get, key: k1, target: deposed, number: 31}
  - {at: 6.284s, client: 1, do: put, key: k1, number: 32}
  - {at: 6.307s, client: 2, do: get, key: k1, target: deposed, number: 33}
  - {at: 6.32s, client: 2, do: get, key: k1, target: leader, number: 34}
  - {at: 6.335872s, client: 4, do: put, key: k1, target: leader, number: 37}
  - {at: 6.347447s, client: 3, do: put, key: k1, number: 38}
  - {at: 6.350721s, client: 4, do: put, key: k1, number: 39, keyed: true}
  - {at: 6.358623s, client: 4, do: get, key: k1, target: deposed, number: 40}
  - {at: 6.377605s, client: 5, do: again, number: 41}
  - {at: 6.378674s, client: 5, do: get, key: k1, number: 42}
  - {at: 6.383s, client: 3, do: get, key: k1, target: deposed, number: 43}
  - {at: 6.395s, client: 1, do: again, number: 44}
  - {at: 6.4s, client: 2, do: put, key: k1, target: leader, number: 45}
  - {at: 6.411s, client: 3, do: get, key: k1, target: deposed, number: 46}
  - {at: 6.414s, client: 1, do: get, key: k1, target: deposed, number: 47}
  - {at: 6.42s, client: 2, do: get, key: k1, target: deposed, number: 48}
  - {at: 6.426s, client: 1, do: get, key: k1, target: leader, number: 49}
  - {at: 6.44s, client: 1, do: put, key: k1, number: 50, keyed: true}
  - {at: 6.44s, client: 2, do: put, key: k1, number: 51}
  - {at: 6.445481s, client: 1, do: put, key: k1, number: 52}
  - {at: 6.447751s, client: 5, do: again, number: 53}
  - {at: 6.45s, client: 5, do: clear, key: k1, number: 54}
  - {at: 6.459206s, client: 5, do: get, key: k1, target: deposed, number: 55}
  - {at: 6.48s, client: 5, do: get-at, key: k1, node: 3, number: 56}
  - {at: 6.496433s, client: 1, do: clear, key: k1, target: leader, number: 57}
  - {at: 6.496761s, client: 4, do: put, key: k1, target: leader, number: 58}
  - {at: 6.515528s, client: 4, do: get, key: k1, target: leader, number: 59}
  - {at: 6.517613s, client: 3, do: put, key: k1, target: leader, number: 60}
  - {at: 6.522715s, client: 2, do: get, key: k1, target: deposed, number: 61}
  - {at: 6.523675s, client: 3, do: put, key: k1, number: 62}
  - {at: 6.524906s, client: 2, do: list, key: k1, number: 63}
  - {at: 6.526s, client: 1, do: put, key: k1, target: leader, number: 64}
  - {at: 6.548897s, client: 4, do: get, key: k1, number: 65}
  - {at: 6.549858s, client: 3, do: put, key: k1, target: leader, number: 66}
  - {at: 6.553s, client: 1, do: put, key: k1, target: leader, number: 67}
  - {at: 6.565s, client: 4, do: put, key: k1, target: leader, number: 68}
  - {at: 6.567459s, client: 1, do: again, number: 69}
  - {at: 6.6s, client: 3, do: put, key: k1, target: leader, number: 70}
  - {at: 6.6s, client: 4, do: put, key: k1, number: 71}
  - {at: 6.665s, client: 3, do: put, key: k1, target: leader, number: 72}
  - {at: 6.693s, client: 3, do: get-at, key: k1, node: 2, number: 73}
  - {at: 6.7s, client: 3, do: clear, key: k1, target: leader, number: 74}
