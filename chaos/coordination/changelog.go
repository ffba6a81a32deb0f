package coordination

import (
	"errors"
	"fmt"
	"hash/maphash"
	"sort"
	"strings"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
)

// ownPrefix is the prefix of the keys that this package writes. The workload's history has no
// operations on them.
const ownPrefix = "coordination/"

var hashSeed = maphash.MakeSeed()

// item is the state of a key; the zero item is an absent key. The value is stored as a hash,
// because a long run keeps millions of items.
type item struct{ value, created, modified, version uint64 }

func itemOf(kv *client.KeyValue) item {
	return item{maphash.Bytes(hashSeed, kv.Value), kv.CreateRevision, kv.ModRevision, kv.Version}
}

// digest returns a hash of the item, or 0 for an absent key.
func (i item) digest() uint64 {
	if i == (item{}) {
		return 0
	}
	return maphash.Comparable(hashSeed, i)
}

// event is a watch event: one change of a key.
type event struct {
	key      string
	revision uint64
	item     item
	previous uint64 // digest of the previous item, if the watch requested it
}

func (e event) isDelete() bool { return e.item == item{} }

func (e event) String() string {
	if e.isDelete() {
		return fmt.Sprintf("the delete of %s at revision %d", e.key, e.revision)
	}
	return fmt.Sprintf("the put of %s at revision %d", e.key, e.revision)
}

// batch is the compact form of a client.WatchBatch.
type batch struct {
	revision uint64
	events   []event
	more     bool
}

func batchOf(from client.WatchBatch) batch {
	b := batch{revision: from.Revision, more: from.More}
	for i := range from.Changes {
		c := &from.Changes[i]
		e := event{key: string(c.Key), revision: c.ModRevision}
		if !c.Deleted {
			e.item = itemOf(&c.KeyValue)
		}
		if c.Previous != nil {
			e.previous = itemOf(c.Previous).digest()
		}
		b.events = append(b.events, e)
	}
	return b
}

// checkOrder verifies that the batch's events are in revision order, and not later than the batch's
// own revision. They must also be later than complete, the last revision that the watch has
// delivered in full.
func (b *batch) checkOrder(complete uint64) error {
	if b.more { // only a revision above 1 MiB may span batches, and no client here writes one
		return fmt.Errorf("got revision %d split over several batches", b.revision+1)
	}
	for i, e := range b.events {
		switch {
		case e.revision <= complete:
			return fmt.Errorf("got %v after revision %d was reported complete", e, complete)
		case e.revision > b.revision:
			return fmt.Errorf("got %v in a batch that ends at revision %d", e, b.revision)
		case i > 0 && e.revision < b.events[i-1].revision:
			return fmt.Errorf("got %v after %v", e, b.events[i-1])
		}
	}
	return nil
}

// deletion records at which revision a key under ownPrefix was deleted, and when the watcher saw
// that. Such keys are never written again.
type deletion struct {
	revision uint64
	seen     time.Duration
}

// changeLog holds every change to the store, as delivered by one watch on all keys.
type changeLog struct {
	mu       sync.Mutex
	events   []event // append-only, so a slice of it can be read without mu
	complete uint64  // events covers all revisions from 1 to this one
	deleted  map[string]deletion
}

// add appends a batch of watch events that arrived at the time now. It returns an error if the
// batch is out of order or skips a revision.
func (c *changeLog) add(b batch, now time.Duration) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if err := b.checkOrder(c.complete); err != nil {
		return err
	}
	last := c.complete // every revision changes a key, so no revision may be skipped
	for _, e := range b.events {
		if e.revision > last+1 {
			return fmt.Errorf("got %v, but nothing of revision %d", e, last+1)
		}
		last = e.revision
	}
	if b.revision > last {
		return fmt.Errorf("got progress to revision %d, but nothing of revision %d", b.revision, last+1)
	}
	for _, e := range b.events {
		if e.isDelete() && strings.HasPrefix(e.key, ownPrefix) {
			c.deleted[e.key] = deletion{e.revision, now}
		}
	}
	c.events, c.complete = append(c.events, b.events...), last
	return nil
}

func (c *changeLog) revision() uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.complete
}

// since returns the events at or after a revision.
func (c *changeLog) since(revision uint64) []event {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.events[sort.Search(len(c.events), func(i int) bool { return c.events[i].revision >= revision }):]
}

// isCompacted reports whether err, with which a watch failed, is a legitimate compaction error.
// next is the revision whose events the watch needs next, and the error must show that those were
// really compacted away.
func isCompacted(err error, next uint64) bool {
	var refused *client.RefusedError
	return errors.Is(err, client.ErrCompacted) && errors.As(err, &refused) && refused.OldestRevision >= next
}
