package kv

import (
	"cmp"
	"errors"
)

// continueRange reads a part of a RangeCursor other than the first. If the cursor's revision is
// compacted, it reads a later revision at which the remaining keys are unchanged.
func (m *Machine) continueRange(r *Range) (RangeResult, error) {
	if r.CountOnly {
		return RangeResult{Revision: r.Revision, Count: r.cursor.keys}, nil
	}
	result, err := m.readView(cmp.Or(r.cursor.verifiedRevision, r.Revision), func(v *view, at uint64) RangeResult {
		return m.readUnchanged(v, r, at)
	})
	if _, isFuture := errors.AsType[*FutureRevisionError](err); isFuture {
		return RangeResult{}, err // in an older state, a low mod revision proves nothing
	}
	for try := 0; err != nil && try < rangeTriesMax; try++ {
		// One view serves both passes. Without a history, the next write compacts its revision.
		result, err = m.readView(0, func(v *view, newest uint64) RangeResult {
			if m.nthUnchanged(v, r, newest, r.Revision, r.cursor.keys) == nil {
				return RangeResult{}
			}
			return m.readUnchanged(v, r, newest)
		})
	}
	if len(result.Items) == 0 { // a key has changed, or the writer has overtaken each attempt
		return RangeResult{}, &CompactedError{Requested: r.Revision, Oldest: m.Compacted()}
	}
	return result, nil
}

// readUnchanged returns the result of r, but reads it at the revision at, where all keys of r are
// unchanged. It skips the keys that were created after r.Revision.
func (m *Machine) readUnchanged(v *view, r *Range, at uint64) RangeResult {
	var c scan
	work, keys := unlimited(), r.cursor.keys
	c.begin(v, r, at, &work)
	c.modRevisionMax = r.Revision
	// The scan relies on its limit to stop at the end of the range.
	c.request.Limit = min(cmp.Or(r.Limit, int(keys)), int(keys))
	c.run(&m.store, &work)
	items := c.result.Items
	return RangeResult{
		Revision: r.Revision, Items: items, Count: keys, More: uint64(len(items)) < keys,
		cursor: cursorResult{verifiedRevision: at},
	}
}

// nthUnchanged counts the keys within the bounds of r that exist at the revision at, and were not
// written after the revision since. It returns the n-th of them in r's direction, or nil if there
// are fewer. It builds no items, which would take several times as long.
func (m *Machine) nthUnchanged(v *view, r *Range, at, since, n uint64) []byte {
	var c scan
	work := unlimited()
	c.begin(v, &Range{Key: r.Key, End: r.End, Reverse: r.Reverse, Limit: 1}, at, &work)
	c.undoChanges(&m.history, &work)
	c.seek(&work)
	left := c.result.Count
	// If every key counts, and the B-tree has exactly the keys of that revision, the first n-1 keys
	// need not be loaded. Most lists with a limit begin that way.
	if since == at && c.undoEnd == v.historyEnd && n <= left {
		c.iter.skip(n-1, r.Reverse)
		left, n = left-(n-1), 1
	}
	var versions []*version
	for ; left >= n; versions = versions[1:] {
		if len(versions) == 0 {
			versions = c.iter.fetch(c.prefetched[:0], r.Reverse, &work)
		}
		if len(versions) == 0 {
			return nil // the history was trimmed, which the caller detects
		}
		found := versions[0]
		for found != nil && found.modRevision > at {
			found = m.history.predecessor(found)
		}
		if found == nil || found.deleted() || v.deferred.hides(found, at) {
			continue
		}
		left--
		if found.modRevision <= since {
			n--
		}
		if n == 0 {
			return found.key()
		}
	}
	return nil
}
