# With the bug etcd-waiter-ends-in-outage of sim/bugs (a waiting Lock, Campaign or Observe fails if its node has no leader for some seconds)
# this run fails the check "etcd".
version: 1
seed: 1
nodes: 3
safety: 14s
clients:
  etcd_sessions: 3
faults:
  - {at: 4s, for: 10s, do: isolate, node: "1"}
  - {at: 4s, for: 10s, do: isolate, node: "2"}
