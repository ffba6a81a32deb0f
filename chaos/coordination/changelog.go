package coordination

import (
	"errors"
	"fmt"
	"hash/maphash"
	"iter"
	"slices"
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
}

// joinBatches converts batches, and joins those that share a revision.
func joinBatches(batches iter.Seq2[client.WatchBatch, error]) iter.Seq2[batch, error] {
	return func(yield func(batch, error) bool) {
		var b batch
		for from, err := range batches {
			b.append(from)
			if from.More {
				continue
			}
			if !yield(b, err) {
				return
			}
			b = batch{}
		}
	}
}

func (b *batch) append(from client.WatchBatch) {
	b.revision = from.Revision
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
}

// checkOrder verifies that the batch's events are in revision order, and not later than the batch's
// own revision. They must also be later than complete, the last revision that the watch has
// delivered in full.
func (b *batch) checkOrder(complete uint64) error {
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

// gap is a range of revisions that were compacted before the watch on all keys got them.
type gap struct{ first, last uint64 }

// changeLog holds every change to the store, as delivered by one watch on all keys.
type changeLog struct {
	mu       sync.Mutex
	events   []event // append-only, so a slice of it can be read without mu
	complete uint64  // events covers all revisions from 1 to this one, except the gaps
	gaps     []gap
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

// skipTo records a gap that ends with the given revision.
func (c *changeLog) skipTo(revision uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.gaps, c.complete = append(c.gaps, gap{c.complete + 1, revision}), revision
}

// covers reports whether the log has all revisions from first to last.
func (c *changeLog) covers(first, last uint64) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	overlaps := func(g gap) bool { return g.first <= last && first <= g.last }
	return last <= c.complete && !slices.ContainsFunc(c.gaps, overlaps)
}

// beforeGaps returns the events before the first gap. Call it after the load has stopped.
func (c *changeLog) beforeGaps() []event {
	if len(c.gaps) == 0 {
		return c.events
	}
	return c.events[:len(c.events)-len(c.since(c.gaps[0].first))]
}

// provesPresent reports whether a key under ownPrefix, which was put at the revision created, still
// existed at the revision at. Call it after the load has stopped.
func (c *changeLog) provesPresent(key string, created, at uint64) bool {
	d, isDeleted := c.deleted[key]
	return c.covers(created, at) && (!isDeleted || d.revision > at)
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

// verifyCompacted checks err, with which a watch failed as compacted, and returns the oldest
// revision that err calls readable. next is the revision that the watch needs next, and floor the
// result of Load.readFloor afterwards. A watch may fail only if a change that it needs has left the
// history, and the history's floor never falls (docs/format/command.md).
func verifyCompacted(err error, next, floor uint64) (oldest uint64, violation error) {
	refused, _ := errors.AsType[*client.RefusedError](err)
	oldest = refused.OldestRevision
	switch {
	case oldest < next:
		return 0, fmt.Errorf("ended after revision %d: %w", next-1, err)
	case oldest > floor:
		return 0, fmt.Errorf("ended as compacted up to revision %d, but a later read showed no compaction beyond %d",
			oldest, floor)
	}
	return oldest, nil
}
