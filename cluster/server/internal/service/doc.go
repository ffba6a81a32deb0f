// Package service implements the operations that all APIs of a server share, independent of their
// protocol. Packages httpapi and grpcapi parse a request, call a method of Service, and encode the
// result or the Failure.
//
// Every write goes through Service.Execute, and every linearizable read through
// Service.ReadBarrier (execute.go). Only pipelines submit their requests themselves, in batches.
//
//   - backend.go is the interface to the node, and call.go waits for the node's replies.
//   - method.go is the table of methods, with their names, required roles and gRPC routes.
//   - authorize.go and authorize_lease.go apply the access list.
//   - failure.go defines why an operation was not done, in the forms of HTTP and gRPC.
//   - read.go, list.go, txn.go, compact.go, lease.go, limits.go and watch.go have the other
//     operations.
package service
