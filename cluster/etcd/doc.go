// Package etcd serves etcd's v3 API from a node's store, so that etcdctl, clientv3 and programs
// built on them work unmodified. Call Register with a Node.
//
// It is a thin layer. Every request becomes one command, one read or one watch of the node, and
// package kv has all rules about keys, revisions and leases. This package translates where etcd
// differs:
//
//   - Revisions (convert.go). An empty etcd is at revision 1, an empty store at 0. So etcd's
//     revisions are one higher, except for the zeros that mean "none" or "the newest".
//   - Errors (errors.go, validate.go). Clients compare error texts, so the errors come from etcd's
//     own package. Error translates to them.
//   - Ranges (read.go, range_options.go, page.go). kv.Range has no revision filters and sorts only
//     by key, so both are done here.
//   - Transactions (txn.go, txn_evaluator.go). Those that only read are evaluated here, without the
//     Raft log.
//   - Large responses (response_parts.go, watch_deferred.go). They are sent in parts.
//   - Watches (watch_stream.go, watch_state.go). Many share one stream, and one response reports
//     the progress of all.
//
// The Lock and Election services (lock.go, election.go, lock_queue.go, lock_index.go) are the
// exception: a call writes a key, and then watches the keys before it.
//
// The simulator runs all handlers, so their goroutines, timers and waits go through scheduler.go.
package etcd
