# With the bug hung-leader-picks-full-disk of sim/bugs (a leader whose disk hangs hands over to a voter whose disk is full, although another has room)
# this run fails the check "transferee".
version: 1
seed: 53
profile: standard
nodes: 5
safety: 23.927s
liveness: 60s
node:
  tick: 50ms
  election_ticks: 10
  heartbeat_ticks: 1
  request_ticks: 200
  snapshot_entries: 5
  tail_entries: 1
  segment_bytes: 1024
  avoid_slow_nodes: true
  founding_version: 4
network:
  latency_min: 50us
  latency_max: 1ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 2ms
clients:
  count: 4
  pipeline: 8
  sessions: true
  attempt: 2s
  deadline: 6s
  forward: true
  doubling: true
faults:
  - {at: 19.18381s, for: 5.707605s, do: disk-low, node: "1"}
  - {at: 22.391415s, for: 2.5s, do: disk-hang, node: "5"}
operations:
  - {at: 2s, client: 2, do: transfer, node: 5, number: 1}
  - {at: 2.55s, client: 1, do: put, key: k1, number: 2}
  - {at: 3.362145s, client: 1, do: put, key: k1, number: 3}
  - {at: 3.462145s, client: 4, do: put, key: k2, number: 4}
  - {at: 3.712145s, client: 4, do: put, key: k2, number: 5}
  - {at: 3.962145s, client: 2, do: put, key: k2, number: 6}
  - {at: 4.212145s, client: 1, do: put, key: k2, number: 7}
  - {at: 4.462145s, client: 4, do: put, key: k2, number: 8}
  - {at: 4.712145s, client: 2, do: put, key: k2, number: 9}
  - {at: 4.962145s, client: 1, do: put, key: k2, number: 10}
  - {at: 5.212145s, client: 4, do: put, key: k2, number: 11}
  - {at: 5.462145s, client: 4, do: put, key: k2, number: 12}
  - {at: 5.712145s, client: 1, do: put, key: k2, number: 13}
  - {at: 5.962145s, client: 1, do: put, key: k2, number: 14}
  - {at: 6.212145s, client: 1, do: put, key: k2, number: 15}
  - {at: 6.462145s, client: 2, do: put, key: k2, number: 16}
  - {at: 6.712145s, client: 2, do: put, key: k2, number: 17}
  - {at: 6.962145s, client: 3, do: put, key: k2, number: 18}
  - {at: 7.212145s, client: 1, do: put, key: k2, number: 19}
  - {at: 7.462145s, client: 2, do: put, key: k2, number: 20}
  - {at: 7.712145s, client: 2, do: put, key: k2, number: 21}
  - {at: 7.962145s, client: 4, do: put, key: k2, number: 22}
  - {at: 8.212145s, client: 3, do: put, key: k2, number: 23}
  - {at: 8.462145s, client: 2, do: put, key: k2, number: 24}
  - {at: 8.712145s, client: 2, do: put, key: k2, number: 25}
  - {at: 8.962145s, client: 2, do: put, key: k2, number: 26}
  - {at: 9.212145s, client: 3, do: put, key: k2, number: 27}
  - {at: 9.462145s, client: 3, do: put, key: k2, number: 28}
  - {at: 9.712145s, client: 3, do: put, key: k2, number: 29}
  - {at: 9.962145s, client: 2, do: put, key: k2, number: 30}
  - {at: 10.212145s, client: 2, do: put, key: k2, number: 31}
  - {at: 10.462145s, client: 3, do: put, key: k2, number: 32}
  - {at: 10.712145s, client: 2, do: put, key: k2, number: 33}
  - {at: 10.962145s, client: 3, do: put, key: k2, number: 34}
  - {at: 11.212145s, client: 1, do: put, key: k2, number: 35}
  - {at: 11.462145s, client: 3, do: put, key: k2, number: 36}
  - {at: 11.712145s, client: 4, do: put, key: k2, number: 37}
  - {at: 11.962145s, client: 4, do: put, key: k2, number: 38}
  - {at: 12.212145s, client: 1, do: put, key: k2, number: 39}
  - {at: 12.462145s, client: 3, do: put, key: k2, number: 40}
  - {at: 12.712145s, client: 4, do: put, key: k2, number: 41}
  - {at: 12.962145s, client: 2, do: put, key: k2, number: 42}
  - {at: 13.212145s, client: 1, do: put, key: k2, number: 43}
  - {at: 13.962145s, client: 3, do: transfer, node: 5, number: 44}
  - {at: 17.68381s, client: 2, do: transfer, number: 45}
  - {at: 18.68381s, client: 3, do: transfer, node: 5, number: 46}
  - {at: 22.441415s, client: 2, do: put, key: k1, number: 47}
