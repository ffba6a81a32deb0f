// Package etcd serves etcd's v3 API from a node's store, so that etcdctl, clientv3 and what is made for them work unmodified.
//
// It is a thin layer: every request becomes one command, one read or one watch of the node, and every rule about keys, revisions and leases is
// package kv's. What is left here is etcd's vocabulary.
//
//   - Revisions: an empty etcd is at revision 1, an empty store at 0. So revisions are one higher here, but for the zeros that mean "none" or "now".
//   - Errors: clients compare their texts, which come from etcd's own package. Error translates them.
//   - Ranges: what kv.Range does not have, which is filters by revision and orders other than the key's, is done here.
//   - Transactions that only read are evaluated here, without the log.
//   - Watches: many share a stream, and one response reports the progress of all.
package etcd
