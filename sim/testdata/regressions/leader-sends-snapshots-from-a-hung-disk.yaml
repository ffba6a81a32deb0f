# Once showed: a leader whose disk hung had nothing to write, so it did not notice, and kept leading followers that waited for its snapshots.
version: 1
seed: 3964845414
profile: standard
nodes: 5
safety: 56.061s
liveness: 130s
node:
  tick: 100ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 50
  entry_commands: 1
  apply_bytes: 1
  snapshot_entries: 1000
  tail_entries: 1
  segment_bytes: 1024
network:
  latency_min: 500us
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 3
  pipeline: 4
  sessions: false
  attempt: 2s
  deadline: 10s
faults:
  - {at: 0s, for: 56.061s, do: cancel, ppm: 125000}
  - {at: 908.254ms, for: 9.272s, do: rot, node: leader, part: snapshot}
  - {at: 1.58s, for: 554.992ms, do: clog, node: "1"}
  - {at: 9.32s, for: 3.990014s, do: partition, groups: [[1, 3, 4, 5], [2]]}
  - {at: 22s, when: compacts, for: 128ms, do: partition, groups: [[1, 2, 3], [4, 5]]}
  - {at: 25.8s, for: 1.24s, do: replay, ppm: 10000}
  - {at: 34s, for: 1.565144s, do: replay, ppm: 200000}
  - {at: 36.06s, for: 871ms, do: partition, groups: [[3, 4, 5], [1, 2]]}
  - {at: 39.8s, for: 13.521384s, do: no-descriptors, node: "2"}
  - {at: 50.7s, for: 1.906112s, do: pause, node: "4"}
  - {at: 51s, for: 2.694s, do: pause, node: "1"}
  - {at: 52.67s, do: isolate, node: "3", stays: true}
  - {at: 55s, do: disk-hang, node: "5", stays: true}
operations:
  - {at: 1s, client: 2, do: list, key: k1, number: 1}
  - {at: 1s, client: 3, do: put, key: k1, number: 2}
  - {at: 1.7s, client: 1, do: put, key: k1, number: 3}
  - {at: 3.13s, client: 1, do: txn, key: k1, number: 4}
  - {at: 3.139s, client: 3, do: put, key: k1, number: 5}
  - {at: 3.57s, client: 3, do: put, key: k1, number: 6}
  - {at: 4s, client: 3, do: txn, key: k1, number: 7}
  - {at: 4s, client: 2, do: list, key: k1, number: 8}
  - {at: 4s, client: 3, do: txn, key: k1, number: 9}
  - {at: 4s, client: 3, do: txn, key: k1, number: 10}
  - {at: 5s, client: 2, do: list, key: k1, number: 11}
  - {at: 5s, client: 3, do: clear, key: k1, number: 12}
  - {at: 5.16s, client: 3, do: put, key: k1, number: 13}
  - {at: 11s, client: 3, do: txn, key: k1, number: 14}
  - {at: 13.299s, client: 3, do: txn, key: k1, number: 15}
  - {at: 13.3s, client: 3, do: txn, key: k1, number: 16}
  - {at: 13.3s, client: 1, do: get, key: k1, number: 17}
  - {at: 13.4s, client: 3, do: get-at, key: k1, node: 4, number: 18}
  - {at: 17.503s, client: 3, do: list, key: k1, number: 19}
  - {at: 17.503931s, client: 3, do: put, key: k1, number: 20}
  - {at: 17.504s, client: 3, do: get, key: k1, number: 21}
  - {at: 17.504148s, client: 3, do: put, key: k1, number: 22}
  - {at: 21s, client: 1, do: list, key: k1, number: 23}
  - {at: 21.19s, client: 3, do: put, key: k1, number: 24}
  - {at: 21.19s, client: 3, do: get, key: k1, number: 25}
  - {at: 21.195s, client: 3, do: delete, key: k1, number: 26}
  - {at: 29.56s, client: 3, do: txn, key: k1, number: 27}
  - {at: 29.57s, client: 3, do: get, key: k1, number: 28}
  - {at: 30.33s, client: 3, do: list, key: k1, number: 29}
  - {at: 30.36s, client: 3, do: txn, key: k2, number: 30}
  - {at: 31.28s, client: 2, do: put, key: k1, number: 31}
  - {at: 31.588s, client: 3, do: txn, key: k1, number: 32}
  - {at: 31.59s, client: 3, do: put, key: k1, number: 33}
  - {at: 31.59s, client: 3, do: put, key: k1, number: 34}
  - {at: 31.59s, client: 3, do: clear, key: k2, number: 35}
  - {at: 32s, client: 2, do: list, key: k1, number: 36}
  - {at: 32.65s, client: 1, do: txn, key: k1, number: 37}
  - {at: 32.65s, client: 1, do: list, key: k1, number: 38}
  - {at: 34.07s, client: 3, do: txn, key: k1, number: 39}
  - {at: 36.6s, client: 2, do: put, key: k1, number: 40}
  - {at: 36.69s, client: 2, do: put, key: k1, number: 41}
  - {at: 36.69s, client: 2, do: put, key: k1, number: 42}
  - {at: 43s, client: 3, do: put, key: k1, number: 43}
  - {at: 43.84s, client: 3, do: txn, key: k1, number: 44}
  - {at: 44s, client: 2, do: txn, key: k1, number: 45}
  - {at: 44s, client: 3, do: txn, key: k1, number: 46}
  - {at: 44.3s, client: 3, do: list, key: k1, number: 47}
  - {at: 50.8s, client: 2, do: txn, key: k1, number: 48}
