// Package grpcapi serves Lockstep's gRPC API and etcd's, on top of package service.
//
// Start reading at server.go, which builds the gRPC servers. A call passes through call.go,
// which checks the caller before any message is received, decode.go and interceptor.go, and then
// reaches its handler.
//
//   - kv.go, range.go, watch.go, lease.go, ttl.go, cluster.go, backup.go and health.go have the
//     handlers. pipeline.go and pipeline_result.go serve streams of many operations.
//   - kvstore.go serves the API of shrtyk/kv-store on the same address.
//   - etcd_server.go builds the server of etcd's API, and the other etcd_*.go connect package etcd.
//     gateway_call.go runs the same handlers for the JSON gateway.
//   - frame_conn.go, call.go, sender.go, codec.go and decode.go keep gRPC's buffers within the
//     memory budgets. They depend on details of grpc-go, which grpc_assumptions_test.go in
//     package server lists.
//
// Without a leader, etcd's API lets only those calls wait that clientv3 would not repeat. If all
// waited, as in etcd, one node that is cut off would block a third of the reads.
package grpcapi
