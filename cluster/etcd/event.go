package etcd

import (
	"math"

	"go.etcd.io/etcd/api/v3/mvccpb"

	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
)

// fragmentBytesMax bounds a fragment of a watch response, unless it has only one event. Clients
// that ask for fragments accept at least the size of etcd's largest request, 1.5 MiB.
const fragmentBytesMax = 1 << 20

// eventOverheadBytes estimates the memory of a change and its event, excluding their encoding.
const eventOverheadBytes = 512

// changeBytes returns an upper bound on the size of a change's encoded event.
func changeBytes(c *kv.Change) int {
	bytes := kv.ItemOverheadBytes + len(c.Key) + len(c.Value)
	if c.Previous != nil {
		bytes += kv.ItemOverheadBytes + len(c.Key) + len(c.Previous.Value)
	}
	return bytes
}

// changesAt reads from the history the changes of one revision that match a watch.
func changesAt(m *kv.Machine, wanted watch.Request, revision uint64) (changes []*kv.Change, _ error) {
	r, err := m.RetainedChanges(revision - 1)
	if err != nil {
		return nil, err
	}
	changes = readChanges(&r, wanted, revision, math.MaxInt)
	return changes, r.Err()
}

// readChanges reads the next changes of one revision that match a watch, until they have bytesMin.
func readChanges(r *kv.ChangeReader, wanted watch.Request, revision uint64, bytesMin int) (changes []*kv.Change) {
	for bytes := 0; bytes < bytesMin && r.Next() && r.Revision() == revision; {
		if !rangeContains(wanted.Key, wanted.End, r.Key()) || r.Deleted() && wanted.NoDeletes ||
			!r.Deleted() && wanted.NoPuts {
			continue
		}
		c := r.Change()
		if !wanted.Previous {
			c.Previous = nil
		}
		changes, bytes = append(changes, c), bytes+changeBytes(c)
	}
	return changes
}

// fragmentLength returns how many of the changes go into the next fragment.
func fragmentLength(changes []*kv.Change, bytesMax int) int {
	bytes := 0
	for i, c := range changes {
		if bytes += changeBytes(c); bytes > bytesMax && i > 0 {
			return i
		}
	}
	return len(changes)
}

// Events converts changes to etcd's events. If previous is set, each event includes the key's
// earlier value (PrevKv). Keys and values are shared, not copied.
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
			e.Type, e.Kv.Key, e.Kv.ModRevision = mvccpb.Event_DELETE, c.Key, etcdRevision(c.ModRevision)
		} else {
			fillKeyValue(e.Kv, &c.KeyValue)
		}
		if previous && c.Previous != nil {
			e.PrevKv = &mvccpb.KeyValue{}
			fillKeyValue(e.PrevKv, c.Previous)
		}
		out[i] = e
	}
	return out
}
