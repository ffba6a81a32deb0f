// Package etcdhttp serves HTTP on etcd's port: the JSON gateway, the probes and the metrics.
//
// The gateway only translates. route.go finds the gRPC method of a path, and gateway.go runs it
// through grpcapi.Server.Invoke, which has the handlers and the access checks. request.go and
// response.go keep the messages within the memory budgets, and encoder.go writes JSON.
// probes.go has the other paths.
//
// grpc-gateway, which etcd uses, is a gRPC client inside the server. It would hold each message
// completely and outside the budgets, and hide the client's address and certificate.
package etcdhttp
