# With the bug received-snapshot-not-held of sim/bugs (a node deletes a received snapshot's file when newer ones arrive, although its log is about to refer to that file)
# this run fails the check "panic".
version: 1
seed: 1
profile: standard
nodes: 3
safety: 10s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 100
  entry_commands: 1
  message_bytes: 300
  inflight: 2
  snapshot_entries: 5
  tail_entries: 1
  segment_bytes: 1024
network:
  latency_min: 500us
  latency_max: 5ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 2ms
clients:
  count: 1
  pipeline: 8
  sessions: false
  attempt: 500ms
  deadline: 10s
faults:
  - {at: 2s, for: 5s, do: disk-slow, node: "3", latency: 3s}
  - {at: 2s, for: 500ms, do: isolate, node: "3"}
operations:
  - {at: 2100ms, client: 1, do: put, key: k1, target: leader, number: 1}
  - {at: 2140ms, client: 1, do: put, key: k1, target: leader, number: 2}
  - {at: 2180ms, client: 1, do: put, key: k1, target: leader, number: 3}
  - {at: 2220ms, client: 1, do: put, key: k1, target: leader, number: 4}
  - {at: 2260ms, client: 1, do: put, key: k1, target: leader, number: 5}
  - {at: 2300ms, client: 1, do: put, key: k1, target: leader, number: 6}
  - {at: 2340ms, client: 1, do: put, key: k1, target: leader, number: 7}
  - {at: 2380ms, client: 1, do: put, key: k1, target: leader, number: 8}
  - {at: 2420ms, client: 1, do: put, key: k1, target: leader, number: 9}
  - {at: 2460ms, client: 1, do: put, key: k1, target: leader, number: 10}
  - {at: 2500ms, client: 1, do: put, key: k1, target: leader, number: 11}
  - {at: 2540ms, client: 1, do: put, key: k1, target: leader, number: 12}
  - {at: 2580ms, client: 1, do: put, key: k1, target: leader, number: 13}
  - {at: 2620ms, client: 1, do: put, key: k1, target: leader, number: 14}
  - {at: 2660ms, client: 1, do: put, key: k1, target: leader, number: 15}
  - {at: 2700ms, client: 1, do: put, key: k1, target: leader, number: 16}
  - {at: 2740ms, client: 1, do: put, key: k1, target: leader, number: 17}
  - {at: 2780ms, client: 1, do: put, key: k1, target: leader, number: 18}
  - {at: 2820ms, client: 1, do: put, key: k1, target: leader, number: 19}
  - {at: 2860ms, client: 1, do: put, key: k1, target: leader, number: 20}
  - {at: 2900ms, client: 1, do: put, key: k1, target: leader, number: 21}
  - {at: 2940ms, client: 1, do: put, key: k1, target: leader, number: 22}
  - {at: 2980ms, client: 1, do: put, key: k1, target: leader, number: 23}
  - {at: 3020ms, client: 1, do: put, key: k1, target: leader, number: 24}
  - {at: 3060ms, client: 1, do: put, key: k1, target: leader, number: 25}
  - {at: 3100ms, client: 1, do: put, key: k1, target: leader, number: 26}
  - {at: 3140ms, client: 1, do: put, key: k1, target: leader, number: 27}
  - {at: 3180ms, client: 1, do: put, key: k1, target: leader, number: 28}
  - {at: 3220ms, client: 1, do: put, key: k1, target: leader, number: 29}
  - {at: 3260ms, client: 1, do: put, key: k1, target: leader, number: 30}
  - {at: 3300ms, client: 1, do: put, key: k1, target: leader, number: 31}
  - {at: 3340ms, client: 1, do: put, key: k1, target: leader, number: 32}
  - {at: 3380ms, client: 1, do: put, key: k1, target: leader, number: 33}
  - {at: 3420ms, client: 1, do: put, key: k1, target: leader, number: 34}
  - {at: 3460ms, client: 1, do: put, key: k1, target: leader, number: 35}
  - {at: 3500ms, client: 1, do: put, key: k1, target: leader, number: 36}
  - {at: 3540ms, client: 1, do: put, key: k1, target: leader, number: 37}
  - {at: 3580ms, client: 1, do: put, key: k1, target: leader, number: 38}
  - {at: 3620ms, client: 1, do: put, key: k1, target: leader, number: 39}
  - {at: 3660ms, client: 1, do: put, key: k1, target: leader, number: 40}
  - {at: 3700ms, client: 1, do: put, key: k1, target: leader, number: 41}
  - {at: 3740ms, client: 1, do: put, key: k1, target: leader, number: 42}
  - {at: 3780ms, client: 1, do: put, key: k1, target: leader, number: 43}
  - {at: 3820ms, client: 1, do: put, key: k1, target: leader, number: 44}
  - {at: 3860ms, client: 1, do: put, key: k1, target: leader, number: 45}
  - {at: 3900ms, client: 1, do: put, key: k1, target: leader, number: 46}
  - {at: 3940ms, client: 1, do: put, key: k1, target: leader, number: 47}
  - {at: 3980ms, client: 1, do: put, key: k1, target: leader, number: 48}
  - {at: 4020ms, client: 1, do: put, key: k1, target: leader, number: 49}
  - {at: 4060ms, client: 1, do: put, key: k1, target: leader, number: 50}
  - {at: 4100ms, client: 1, do: put, key: k1, target: leader, number: 51}
  - {at: 4140ms, client: 1, do: put, key: k1, target: leader, number: 52}
  - {at: 4180ms, client: 1, do: put, key: k1, target: leader, number: 53}
  - {at: 4220ms, client: 1, do: put, key: k1, target: leader, number: 54}
  - {at: 4260ms, client: 1, do: put, key: k1, target: leader, number: 55}
  - {at: 4300ms, client: 1, do: put, key: k1, target: leader, number: 56}
  - {at: 4340ms, client: 1, do: put, key: k1, target: leader, number: 57}
  - {at: 4380ms, client: 1, do: put, key: k1, target: leader, number: 58}
  - {at: 4420ms, client: 1, do: put, key: k1, target: leader, number: 59}
  - {at: 4460ms, client: 1, do: put, key: k1, target: leader, number: 60}
  - {at: 4500ms, client: 1, do: put, key: k1, target: leader, number: 61}
  - {at: 4540ms, client: 1, do: put, key: k1, target: leader, number: 62}
  - {at: 4580ms, client: 1, do: put, key: k1, target: leader, number: 63}
  - {at: 4620ms, client: 1, do: put, key: k1, target: leader, number: 64}
  - {at: 4660ms, client: 1, do: put, key: k1, target: leader, number: 65}
  - {at: 4700ms, client: 1, do: put, key: k1, target: leader, number: 66}
  - {at: 4740ms, client: 1, do: put, key: k1, target: leader, number: 67}
  - {at: 4780ms, client: 1, do: put, key: k1, target: leader, number: 68}
  - {at: 4820ms, client: 1, do: put, key: k1, target: leader, number: 69}
  - {at: 4860ms, client: 1, do: put, key: k1, target: leader, number: 70}
  - {at: 4900ms, client: 1, do: put, key: k1, target: leader, number: 71}
  - {at: 4940ms, client: 1, do: put, key: k1, target: leader, number: 72}
  - {at: 4980ms, client: 1, do: put, key: k1, target: leader, number: 73}
  - {at: 5020ms, client: 1, do: put, key: k1, target: leader, number: 74}
  - {at: 5060ms, client: 1, do: put, key: k1, target: leader, number: 75}
  - {at: 5100ms, client: 1, do: put, key: k1, target: leader, number: 76}
  - {at: 5140ms, client: 1, do: put, key: k1, target: leader, number: 77}
  - {at: 5180ms, client: 1, do: put, key: k1, target: leader, number: 78}
  - {at: 5220ms, client: 1, do: put, key: k1, target: leader, number: 79}
  - {at: 5260ms, client: 1, do: put, key: k1, target: leader, number: 80}
  - {at: 5300ms, client: 1, do: put, key: k1, target: leader, number: 81}
  - {at: 5340ms, client: 1, do: put, key: k1, target: leader, number: 82}
  - {at: 5380ms, client: 1, do: put, key: k1, target: leader, number: 83}
  - {at: 5420ms, client: 1, do: put, key: k1, target: leader, number: 84}
  - {at: 5460ms, client: 1, do: put, key: k1, target: leader, number: 85}
  - {at: 5500ms, client: 1, do: put, key: k1, target: leader, number: 86}
  - {at: 5540ms, client: 1, do: put, key: k1, target: leader, number: 87}
  - {at: 5580ms, client: 1, do: put, key: k1, target: leader, number: 88}
  - {at: 5620ms, client: 1, do: put, key: k1, target: leader, number: 89}
  - {at: 5660ms, client: 1, do: put, key: k1, target: leader, number: 90}
  - {at: 5700ms, client: 1, do: put, key: k1, target: leader, number: 91}
  - {at: 5740ms, client: 1, do: put, key: k1, target: leader, number: 92}
  - {at: 5780ms, client: 1, do: put, key: k1, target: leader, number: 93}
  - {at: 5820ms, client: 1, do: put, key: k1, target: leader, number: 94}
  - {at: 5860ms, client: 1, do: put, key: k1, target: leader, number: 95}
  - {at: 5900ms, client: 1, do: put, key: k1, target: leader, number: 96}
  - {at: 5940ms, client: 1, do: put, key: k1, target: leader, number: 97}
  - {at: 5980ms, client: 1, do: put, key: k1, target: leader, number: 98}
  - {at: 6020ms, client: 1, do: put, key: k1, target: leader, number: 99}
  - {at: 6060ms, client: 1, do: put, key: k1, target: leader, number: 100}
