package kv

import (
	"bytes"
	"slices"

	"github.com/lockstepdb/lockstep/internal/lib/lockkey"
)

// isQueue reports whether r asks for a part of a lock's queue. The range must be the entire prefix:
// a list that resumes on this node begins after its last key, and needs all keys from there.
func (r *Range) isQueue() bool {
	return r.QueueRevision != 0 && !r.CountOnly && !r.Reverse &&
		bytes.HasSuffix(r.Key, []byte("/")) && bytes.Equal(r.End, PrefixEnd(r.Key))
}

// readQueue returns the keys that Range.QueueRevision selects. It visits every key of the range,
// but builds no item for the others, so a few thousand keys take less time than the request itself.
// An index would have to be kept for every prefix, or be built again for most requests.
func (m *Machine) readQueue(v *view, r *Range, revision uint64) RangeResult {
	var c scan
	work := unlimited()
	c.begin(v, &Range{Key: r.Key, End: r.End, Limit: 1}, revision, &work)
	c.undoChanges(&m.history, &work)
	c.seek(&work)
	c.itemsMax = prefetchKeys // how many versions fetch loads at a time
	var holder, predecessor, own *version
	for left := c.result.Count; left > 0 && (c.next < c.fetched || c.fetch(&work)); c.next++ {
		found := c.prefetched[c.next]
		for found != nil && found.modRevision > revision {
			found = m.history.predecessor(found)
		}
		if found == nil || found.deleted() || v.deferred.hides(found, revision) {
			continue
		}
		left--
		created := found.createRevision
		isOldest := holder == nil || created < holder.createRevision
		isNearest := created < r.QueueRevision && (predecessor == nil || created > predecessor.createRevision)
		isOwn := created == r.QueueRevision
		if !(isOldest || isNearest || isOwn) || !lockkey.IsEntry(r.Key, found.key(), found.lease()) {
			continue
		}
		if isOldest {
			holder = found
		}
		if isNearest {
			predecessor = found
		}
		if isOwn {
			own = found
		}
	}
	var items []KeyValue
	selected := []*version{holder, predecessor, own}
	for i, found := range selected {
		if found == nil || slices.Contains(selected[:i], found) {
			continue
		}
		item := KeyValue{found.key(), found.item()}
		if r.KeysOnly || found != holder {
			item.Value = nil
		}
		items = append(items, item)
	}
	slices.SortFunc(items, func(a, b KeyValue) int { return bytes.Compare(a.Key, b.Key) })
	return RangeResult{Revision: revision, Items: items, Count: uint64(len(items))}
}
