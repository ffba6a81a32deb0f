package etcd

import (
	"go.etcd.io/etcd/api/v3/mvccpb"

	"github.com/lockstepdb/lockstep/kv"
)

// etcdRevision converts a revision of the store to etcd's numbering, which is one higher.
func etcdRevision(r uint64) int64 { return int64(r) + 1 }

// fillKeyValue converts an item to etcd's form. Key and value are shared, not copied.
func fillKeyValue(to *mvccpb.KeyValue, from *kv.KeyValue) {
	to.Key, to.Value, to.Version = from.Key, from.Value, int64(from.Version)
	to.CreateRevision, to.ModRevision = etcdRevision(from.CreateRevision), etcdRevision(from.ModRevision)
	to.Lease = int64(from.Lease)
}

// keyValues converts items with two allocations in total.
func keyValues(items []kv.KeyValue) []*mvccpb.KeyValue {
	if len(items) == 0 {
		return nil
	}
	all, out := make([]mvccpb.KeyValue, len(items)), make([]*mvccpb.KeyValue, len(items))
	for i := range items {
		fillKeyValue(&all[i], &items[i])
		out[i] = &all[i]
	}
	return out
}
