# Adds etcd's API to the nodes of compose.yaml, on 127.0.0.1:2379..2381:
#
#   docker compose -f compose.yaml -f deploy/compose/etcd.yaml up -d --wait
#
# A member's client URL has the port on which it listens and the host of its gRPC address, which is
# 127.0.0.1. So each node listens on the port under which it is published.
#
# Clients in other containers can't reach those URLs. For them, add etcd=lockstep-1:2379,
# etcd=lockstep-2:2380 and etcd=lockstep-3:2381 to the three entries of LOCKSTEP_PEERS.

services:
  lockstep-1:
    environment: {LOCKSTEP_ETCD_ADDRESS: "0.0.0.0:2379"}
    ports: ["127.0.0.1:2379:2379"]

  lockstep-2:
    environment: {LOCKSTEP_ETCD_ADDRESS: "0.0.0.0:2380"}
    ports: ["127.0.0.1:2380:2380"]

  lockstep-3:
    environment: {LOCKSTEP_ETCD_ADDRESS: "0.0.0.0:2381"}
    ports: ["127.0.0.1:2381:2381"]
