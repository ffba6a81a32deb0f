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

// ownPrefix begins the keys of this package. The history has no operation on them.
const ownPrefix = "coordination/"

var hashSeed = maphash.MakeSeed()

// item is the state of a key; the zero item is an absent key. Values are hashed, since a long run keeps millions of them.
type item struct{ value, created, modified, version uint64 }

func itemOf(kv *client.KeyValue) item {
	return item{maphash.Bytes(hashSeed, kv.Value), kv.CreateRevision, kv.ModRevision, kv.Version}
}

// digest is 0 for an absent key.
func (i item) digest() uint64 {
	if i == (item{}) {
		return 0
	}
	return maphash.Comparable(hashSeed, i)
}

// event is one change of a key.
type event struct {
	key      string
	revision uint64
	item     item
	previous uint64 // digest of the item before, if the watcher asked for it
}

func (e event) deletes() bool { return e.item == item{} }

func (e event) String() string {
	if e.deletes() {
		return fmt.Sprintf("the delete of %s at revision %d", e.key, e.revision)
	}
	return fmt.Sprintf("the put of %s at revision %d", e.key, e.revision)
}

// batch is a client.WatchBatch.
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

// follows checks what a batch shows by itself, after everything up to a revision was reported as delivered.
func (b *batch) follows(complete uint64) error {
	if b.more { // only a revision above 1 MiB may be divided, and no client here writes one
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

// deletion is the end of one of this package's keys, which are not written again after it.
type deletion struct {
	revision uint64
	seen     time.Duration
}

// changeLog is every change of the store, as one watcher of all keys delivered it.
type changeLog struct {
	mu       sync.Mutex
	events   []event // only appended to, so that a slice of it can be read without mu
	complete uint64  // the events have every revision from 1 to this one
	deleted  map[string]deletion
}

// add appends a batch that arrived at a time, unless it can't be the next one.
func (c *changeLog) add(b batch, now time.Duration) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if err := b.follows(c.complete); err != nil {
		return err
	}
	last := c.complete // each revision changes a key, so this watcher sees all of them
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
		if e.deletes() && strings.HasPrefix(e.key, ownPrefix) {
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

// since returns the events from a revision on.
func (c *changeLog) since(revision uint64) []event {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.events[sort.Search(len(c.events), func(i int) bool { return c.events[i].revision >= revision }):]
}

// compacted says that a watch has ended because the history really lacks the revision that it needs next.
func compacted(err error, next uint64) bool {
	var refused *client.RefusedError
	return errors.Is(err, client.ErrCompacted) && errors.As(err, &refused) && refused.OldestRevision >= next
}
