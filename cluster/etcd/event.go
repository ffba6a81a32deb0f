package etcd

import (
	"go.etcd.io/etcd/api/v3/mvccpb"

	"github.com/lockstepdb/lockstep/kv"
)

// fragmentBytesMax bounds a fragment, unless it has a single event. Clients that ask for fragments take at least etcd's largest request, 1.5 MiB.
const fragmentBytesMax = 1 << 20

// fragmentLength is how many of the changes go into the next fragment.
func fragmentLength(changes []*kv.Change) int {
	bytes := 0
	for i, c := range changes {
		bytes += kv.ItemOverheadBytes + len(c.Key) + len(c.Value)
		if c.Previous != nil {
			bytes += kv.ItemOverheadBytes + len(c.Key) + len(c.Previous.Value)
		}
		if bytes > fragmentBytesMax && i > 0 {
			return i
		}
	}
	return len(changes)
}

// Events are changes as etcd's clients know them. They refer to the same bytes.
func Events(changes []*kv.Change, previous bool) []*mvccpb.Event {
	all := make([]struct {
		event mvccpb.Event
		key   mvccpb.KeyValue
	}, len(changes))
	out := make([]*mvccpb.Event, len(changes))
	for i, c := range changes {
		e := &all[i].event
		e.Kv = &all[i].key
		if c.Deleted {
			e.Type, e.Kv.Key, e.Kv.ModRevision = mvccpb.Event_DELETE, c.Key, revisionOut(c.ModRevision)
		} else {
			keyValue(e.Kv, &c.KeyValue)
		}
		if previous && c.Previous != nil {
			e.PrevKv = &mvccpb.KeyValue{}
			keyValue(e.PrevKv, c.Previous)
		}
		out[i] = e
	}
	return out
}
