# With the bug etcd-watch-canceled-without-leader of sim/bugs (a node without a leader cancels a watch of etcd permanently, instead of ending the stream so that it resumes)
# this run fails the check "watch".
version: 1
seed: 25
nodes: 3
safety: 14s
clients:
  etcd_watchers: 2
faults:
  - {at: 4s, for: 10s, do: isolate, node: "1"}
  - {at: 4s, for: 10s, do: isolate, node: "2"}
