#!/bin/sh
# Starts one of three nodes of shrtyk/kv-store for `lockstep bench`, with its example settings.
# KV_STORE is a clone in which `go build -o kv-store ./cmd/app` has run. The node listens on all
# interfaces, so run the benchmark in a network namespace, as `make performance` does.
set -eu
KV_STORE=$(cd "$KV_STORE" && pwd)
mkdir -p "$DIR"
cd "$DIR" # kv-store ignores its setting data_dir, and writes to the working directory
export CONFIG_PATH="$KV_STORE/config/config.example.yml" RAFT_NODE_ID="node-$NODE"
export RAFT_PEERS="node-1:$PEER_ADDRESS_1,node-2:$PEER_ADDRESS_2,node-3:$PEER_ADDRESS_3"
export RAFT_PUBLIC_HTTP_ADDRS="http://$ADDRESS_1,http://$ADDRESS_2,http://$ADDRESS_3"
export RAFT_GRPC_ADDR="$PEER_LISTEN" RAFT_MONITORING_ADDR=127.0.0.1:0
export HTTP_HOST="${LISTEN%:*}" HTTP_PORT="${LISTEN##*:}" GRPC_PORT=0
exec "$KV_STORE/kv-store"
