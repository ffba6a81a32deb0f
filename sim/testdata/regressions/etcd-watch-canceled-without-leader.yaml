# With the bug etcd-watch-canceled-without-leader of sim/bugs (a node without a leader cancels a watch of etcd permanently, instead of ending the stream so that it resumes)
# this run fails the check "watch".
version: 1
seed: 369
profile: standard
nodes: 3
safety: 11.824997s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 50
  snapshot_entries: 1000
  tail_entries: 1000
  segment_bytes: 65536
  lease_reads: true
network:
  latency_min: 1ms
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 1ms
  sync_max: 1ms
clients:
  count: 1
  pipeline: 1
  sessions: true
  attempt: 2s
  deadline: 3s
  etcd_watchers: 2
faults:
  - {at: 5.3s, for: 2.8s, do: lose, ppm: 1000000}
  - {at: 8.2s, do: swap-disks, node: "1"}
  - {at: 8.8s, for: 3.4s, do: slow, node: "2", latency: 1.394s}
operations:
  - {at: 0s, client: 1, do: get, key: k1, number: 1}
  - {at: 0s, client: 1, do: list, key: k1, number: 2}
  - {at: 0s, client: 1, do: list, key: k1, number: 3}
  - {at: 0s, client: 1, do: list, key: k1, number: 4}
  - {at: 1s, client: 1, do: list, key: k1, number: 5}
  - {at: 1s, client: 1, do: get, key: k1, number: 6}
  - {at: 1s, client: 1, do: put-if-present, key: k1, number: 7}
  - {at: 1s, client: 1, do: list, key: k1, number: 8}
  - {at: 1s, client: 1, do: list, key: k1, number: 9}
  - {at: 1s, client: 1, do: list, key: k1, number: 10}
  - {at: 1s, client: 1, do: list, key: k1, number: 11}
  - {at: 1s, client: 1, do: list, key: k1, number: 12}
  - {at: 1s, client: 1, do: list, key: k1, number: 13}
  - {at: 2s, client: 1, do: get, key: k1, number: 14}
  - {at: 2s, client: 1, do: get, key: k1, number: 15}
  - {at: 3s, client: 1, do: get, key: k1, number: 16}
  - {at: 3s, client: 1, do: get, key: k1, number: 17}
  - {at: 3s, client: 1, do: list, key: k1, number: 18}
  - {at: 4s, client: 1, do: clear, key: k1, number: 19}
  - {at: 4s, client: 1, do: get, key: k1, number: 20}
  - {at: 4s, client: 1, do: get, key: k1, number: 21}
  - {at: 4s, client: 1, do: past, number: 22}
  - {at: 5s, client: 1, do: list, key: k1, number: 23}
  - {at: 5s, client: 1, do: get, key: k1, number: 24}
  - {at: 5s, client: 1, do: clear, key: k1, number: 25}
  - {at: 5.4s, client: 1, do: put, key: k1, number: 26}
  - {at: 5.5s, client: 1, do: get, key: k1, number: 27}
  - {at: 5.5s, client: 1, do: list, key: k1, number: 28}
  - {at: 5.5s, client: 1, do: past, number: 29}
