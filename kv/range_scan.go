package kv

import (
	"runtime"
	"slices"
)

// scan reads a range of keys at one revision from a view of the B-tree. It first counts the keys,
// and then collects as many items as the range's limits allow.
//
// A scan can pause at any key or history entry. Transactions read within the writer's step, and the
// cost of a range has no useful bound: counting at an older revision must undo every write since
// then.
type scan struct {
	request Range
	keys    keySpan
	view    *view
	result  RangeResult
	// modRevisionMax is the revision that is read, unless the scan must skip keys that were written
	// after an earlier one; see continueRange.
	modRevisionMax uint64

	// undoEnd is where undoChanges continues. It walks the history backwards, and has already
	// corrected the key count for the writes from this position on.
	undoEnd  uint64
	deletes  bool // a key of the range was deleted after the revision
	counted  bool
	itemsMax int
	bytes    int // size of the items so far
	iter     iterator
	// prefetched[next:fetched] are versions of the next keys. They may be newer than the revision
	// that is read.
	prefetched    [prefetchKeys]*version
	next, fetched int
}

// prefetchKeys is the number of versions that a scan loads into the CPU cache together; see
// prefetcher.
const prefetchKeys = 32

// begin starts a scan of r at the given revision, and charges its work to m. The B-tree view v must
// stay open until run has returned true.
func (c *scan) begin(v *view, r *Range, revision uint64, m *meter) {
	*c = scan{request: *r, keys: r.span(), view: v, result: RangeResult{Revision: revision}, modRevisionMax: revision}
	if !c.keys.isEmpty() {
		c.result.Count, c.undoEnd = v.count(&c.keys, m), v.historyEnd
	}
}

// run continues the scan until the result is complete, or until the work budget in m is used up.
// Each call makes progress.
func (c *scan) run(s *store, m *meter) (done bool) {
	if !c.counted {
		if c.counted = c.undoChanges(&s.history, m); !c.counted {
			return false
		}
		if c.request.CountOnly || c.keys.isEmpty() {
			return true
		}
		c.seek(m)
	}
	return c.collect(s, m)
}

// undoChanges corrects the B-tree's key count for the keys that were created or deleted after the
// revision that is read. It returns false if it had to pause.
func (c *scan) undoChanges(h *history, m *meter) (done bool) {
	for c.undoEnd > 0 {
		now, was := h.load(c.undoEnd - 1)
		if now == nil || now.modRevision <= c.result.Revision {
			break
		}
		c.undoEnd--
		if now.deleted() != was.deleted() && c.keys.contains(now.key()) {
			if now.deleted() {
				c.result.Count++
				c.deletes = true
			} else {
				c.result.Count--
			}
		}
		if m.charge(visitWork + now.keyBytes()); m.exhausted() {
			return false
		}
	}
	return true
}

// seek positions the iterator at the range's first key, or its last for a reverse scan, and
// allocates the result's items.
func (c *scan) seek(m *meter) {
	r := &c.request
	c.itemsMax = int(c.result.Count)
	if r.Limit > 0 {
		c.itemsMax = min(c.itemsMax, r.Limit)
	}
	capacity := c.itemsMax
	if r.BytesMax > 0 { // BytesMax may end the result much earlier
		capacity = min(capacity, 1024)
	}
	c.result.Items = make([]KeyValue, 0, capacity)
	m.charge(capacity * itemWork)

	// If the keys are used as a queue, a million tombstones may precede the first live key. The
	// iterator can skip them without visiting each, unless one of those keys was still live at the
	// revision that is read.
	c.iter = iterator{view: c.view, skipDeleted: !c.deletes}
	switch {
	case !r.Reverse:
		c.iter.seek(c.keys.from, m)
	case c.keys.end == nil:
		c.iter.seekEnd()
	default:
		c.iter.seek(c.keys.end, m)
	}
}

// collect adds keys to the result. It compares no key with the range's end: it stops at itemsMax,
// which is at most the number of keys in the range. It returns false if it had to pause.
func (c *scan) collect(s *store, m *meter) (done bool) {
	for len(c.result.Items) < c.itemsMax && (c.next < c.fetched || c.fetch(m)) {
		v := c.prefetched[c.next]
		m.charge(visitWork)
		switch {
		case v == nil:
			return true // the version was trimmed, which the caller detects
		case v.modRevision > c.result.Revision:
			c.prefetched[c.next] = s.history.predecessor(v)
		case v.deleted() || c.view.deferred.hides(v, c.result.Revision) || v.modRevision > c.modRevisionMax:
			c.next++
		default:
			c.next++
			if !c.add(v, m) {
				c.itemsMax = len(c.result.Items)
			}
		}
		if m.exhausted() && len(c.result.Items) < c.itemsMax {
			return false
		}
	}
	c.result.More = uint64(len(c.result.Items)) < c.result.Count
	return true
}

// fetch loads the newest versions of the next keys. It returns false after the last key.
func (c *scan) fetch(m *meter) bool {
	most := min(prefetchKeys, c.itemsMax-len(c.result.Items))
	c.next, c.fetched = 0, len(c.iter.fetch(c.prefetched[:0:most], c.request.Reverse, m))
	return c.fetched > 0
}

// add appends a key to the result. It returns false instead if that would exceed Range.BytesMax,
// except that the first item always fits.
func (c *scan) add(v *version, m *meter) bool {
	item := KeyValue{v.key(), v.item()}
	if c.request.KeysOnly {
		item.Value = nil
	}
	c.bytes += len(item.Key) + len(item.Value)
	if c.request.BytesMax > 0 && c.bytes > c.request.BytesMax && len(c.result.Items) > 0 {
		return false
	}
	if n := len(c.result.Items); n == cap(c.result.Items) {
		// Grow the slice to the number of items that will probably fit into BytesMax, estimated
		// from the size of those so far. append would copy the items repeatedly.
		fit := float64(c.request.BytesMax) / float64(c.bytes) * float64(n) * 1.125
		more := int(min(max(fit, 2*float64(n)), float64(c.itemsMax))) - n
		c.result.Items = slices.Grow(c.result.Items, more)
		m.charge(more * itemWork)
	}
	c.result.Items = append(c.result.Items, item)
	return true
}

// loadIntoCache reads all versions in a tight loop, so that the CPU overlaps their cache misses.
func loadIntoCache(versions []*version) {
	sum := uint64(0)
	for _, v := range versions {
		sum |= v.modRevision
	}
	if sum == 0 {
		runtime.KeepAlive(versions) // never runs; keeps the compiler from removing the reads
	}
}
