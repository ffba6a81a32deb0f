// Package grpcapi serves Lockstep's gRPC API and etcd's, on top of package service.
//
// Start reading at server.go, which builds the gRPC servers. A call passes through call.go,
// which checks the caller before any message is received, decode.go and interceptor.go, and then
// reaches its handler.
//
//   - kv.go, range.go, watch.go, lease.go, ttl.go, cluster.go, backup.go and health.go have the
//     handlers. pipeline.go and pipeline_result.go serve streams of many operations.
//   - etcd.go and etcd_node.go connect package etcd, and etcd_server.go builds its server.
//     gateway_call.go runs the same handlers for the JSON gateway.
//   - frame_conn.go, call.go, sender.go, codec.go and decode.go keep gRPC's buffers within the
//     memory budgets. They depend on details of grpc-go, which docs/dependencies.md lists.
package grpcapi
