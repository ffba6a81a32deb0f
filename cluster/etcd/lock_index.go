package etcd

import (
	"bytes"
	"cmp"
	"container/list"
	"math"
	"slices"
	"sync"

	"github.com/lockstepdb/lockstep/kv"
)

const (
	// A node's indexes together hold at most indexBaseBytes, and indexCallBytes more for each call
	// that waits. A caller could otherwise wait on many large prefixes, and have each one copied.
	indexBaseBytes = 4 << 20
	indexCallBytes = 1 << 10
	// indexKeyBytes is the memory of a key in an index, without the part after the queue's prefix.
	indexKeyBytes = 160
	// indexSlackKeys is added to a queue's length where that decides whether to read the queue
	// again, so that a short queue is not read each time.
	indexSlackKeys = 64
)

// queueIndexes has the order of the queues in which calls wait on this node. The store sorts keys
// by name, so without an index each waiter would read its entire queue to find its predecessor.
//
// An index is a cache, and has no goroutine: a call that needs it first applies the changes from
// the store's history. If that fails, the call reads the queue, and builds the index again.
type queueIndexes struct {
	mu     sync.Mutex
	byName map[string]*queueIndex
	calls  int // the sum over byName
	bytes  int // the sum over byName
}

// queueIndex is the keys of one queue at a revision.
type queueIndex struct {
	calls    int // that wait in the queue or observe it
	revision uint64
	order    list.List                // of queueEntry, by create revision and then by key
	entries  map[string]*list.Element // by suffix; nil if the index is not built
	// added and bytes also count the keys that were deleted again, since a map does not shrink.
	added, bytes int
}

type queueEntry struct {
	suffix  string // the key without the queue's prefix
	created uint64
}

// retain allows an index for a queue, until release is called.
func (x *queueIndexes) retain(name []byte) (release func()) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.byName == nil {
		x.byName = map[string]*queueIndex{}
	}
	q := x.byName[string(name)]
	if q == nil {
		q = new(queueIndex)
		x.byName[string(name)] = q
	}
	q.calls, x.calls = q.calls+1, x.calls+1
	return func() {
		x.mu.Lock()
		defer x.mu.Unlock()
		if q.calls, x.calls = q.calls-1, x.calls-1; q.calls == 0 {
			x.drop(q)
			delete(x.byName, string(name))
		}
		x.assertInvariants(q)
	}
}

func (x *queueIndexes) drop(q *queueIndex) {
	x.bytes -= q.bytes
	*q = queueIndex{calls: q.calls}
}

func (x *queueIndexes) fits(bytes int) bool {
	return x.bytes+bytes <= indexBaseBytes+x.calls*indexCallBytes
}

func (x *queueIndexes) add(q *queueIndex, suffix []byte, created uint64) {
	e, bytes := queueEntry{string(suffix), created}, indexKeyBytes+len(suffix)
	q.entries[e.suffix] = q.order.PushBack(e)
	q.added, q.bytes, x.bytes = q.added+1, q.bytes+bytes, x.bytes+bytes
}

// build makes an index of all keys of a queue, if that is retained, has none, and fits. It may
// reorder the keys.
func (x *queueIndexes) build(name []byte, queue kv.RangeResult) {
	prefixBytes, size := len(name)+1, 0
	for i := range queue.Items {
		size += indexKeyBytes + len(queue.Items[i].Key) - prefixBytes
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	q := x.byName[string(name)]
	if q == nil || q.entries != nil || !x.fits(size) {
		return
	}
	slices.SortFunc(queue.Items, func(a, b kv.KeyValue) int {
		return cmp.Or(cmp.Compare(a.CreateRevision, b.CreateRevision), bytes.Compare(a.Key, b.Key))
	})
	q.revision, q.entries = queue.Revision, map[string]*list.Element{}
	for _, k := range queue.Items {
		x.add(q, k.Key[prefixBytes:], k.CreateRevision)
	}
	x.assertInvariants(q)
}

// update applies the changes since the index's revision. It returns false, and leaves the index
// invalid, if they are compacted or don't fit, or if reading the queue again is cheaper.
func (x *queueIndexes) update(q *queueIndex, m *kv.Machine, prefix []byte) bool {
	_, newest := m.NextChanges()
	changes, _ := m.Changes(q.revision) // Err returns the error, too
	for left := 8 * (q.order.Len() + indexSlackKeys); changes.Next(); left-- {
		if left == 0 || !x.fits(0) {
			return false
		}
		q.revision = changes.Revision()
		suffix, inQueue := bytes.CutPrefix(changes.Key(), prefix)
		if !inQueue {
			continue
		}
		switch e, last := q.entries[string(suffix)], q.order.Back(); {
		case e != nil && changes.Deleted():
			delete(q.entries, q.order.Remove(e).(queueEntry).suffix)
		case e != nil: // a key keeps its place when it is written again
		case last != nil && last.Value.(queueEntry).created == q.revision:
			return false // one transaction has created several keys, in any order
		default:
			x.add(q, suffix, q.revision)
		}
	}
	q.revision = max(q.revision, newest)
	return changes.Err() == nil && q.added <= 2*q.order.Len()+indexSlackKeys
}

// find returns the key own and the last one that was created before it, as far as they exist, or
// for a nil own the queue's first key. The revision includes every entry that m has applied. ok is
// false if the queue has no index.
func (x *queueIndexes) find(m *kv.Machine, name, own []byte) (keys [][]byte, revision uint64, ok bool) {
	prefix, _ := queueRange(name)
	x.mu.Lock()
	defer x.mu.Unlock()
	q := x.byName[string(name)]
	if q == nil || q.entries == nil {
		return nil, 0, false
	}
	if !x.update(q, m, prefix) {
		x.drop(q)
		return nil, 0, false
	}
	x.assertInvariants(q)
	e := q.order.Front()
	if own != nil {
		e = q.entries[string(own[len(prefix):])]
	}
	for after := uint64(math.MaxUint64); e != nil && len(keys) < 2; e = e.Prev() {
		if entry := e.Value.(queueEntry); entry.created < after {
			keys, after = append(keys, slices.Concat(prefix, []byte(entry.suffix))), entry.created
		}
	}
	return keys, q.revision, true
}
