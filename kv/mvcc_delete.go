package kv

import (
	"bytes"
	"slices"
)

// deleteBatchKeys is how many keys of a range or a lease are deleted together. A delete of more
// keys defers its tombstones.
const deleteBatchKeys = 128

// deferredDelete is a delete of many keys whose tombstones are created after its revision is
// committed. All later writes wait for that commit, and most of the cost of a delete is allocating
// the tombstones and the garbage collection that this causes.
//
// Only the tombstones are deferred: the B-tree, the leases, the history and all counters are
// updated as for any delete. Until a key has its tombstone,
//
//   - its cell still holds the deleted version. Readers of cells recognize that with hides. The
//     writer creates the tombstone when it looks the key up, so no chain of versions has a gap;
//   - its write in the history holds the placeholder, which historyEntry.load replaces. No write of
//     the delete is trimmed before all have their tombstones.
//
// The store has at most one deferredDelete. Another delete meanwhile defers nothing.
type deferredDelete struct {
	revision uint64
	// The delete removes the keys that have this lease or, if that is 0, those in the span.
	lease uint64
	span  keySpan

	// Only the writer uses the remaining fields.
	placeholder *version
	begin       uint64   // history position of the first write
	cells       []uint32 // the cell of each write so far, in key order
	done        int      // cells[:done] have their tombstones
}

// hides reports whether v, a version that a reader has chosen as a key's state at a revision, was
// in fact deleted by then. d may be nil. The reader must load d after the revision, because a
// delete is published before its commit, and before the cell, because it is withdrawn after its
// last tombstone.
func (d *deferredDelete) hides(v *version, revision uint64) bool {
	return d != nil && d.revision <= revision && d.deletes(v)
}

// deletes reports whether d deletes the key whose newest version is v.
func (d *deferredDelete) deletes(v *version) bool {
	if v.deleted() || v.modRevision >= d.revision {
		return false
	}
	if d.lease != 0 {
		return v.lease() == d.lease
	}
	return d.span.contains(v.key())
}

// beginDelete is called before the given number of keys is deleted with removeCells: those of a
// lease or, if that is 0, those in a span. It returns the deferredDelete to pass to removeCells, or
// nil.
func (s *store) beginDelete(keys int, lease uint64, span keySpan, revision uint64) *deferredDelete {
	if keys <= s.knobs.DeleteBatchKeys.Or(deleteBatchKeys) || s.deferred.Load() != nil {
		return nil
	}
	d := &deferredDelete{
		revision: revision, lease: lease, span: keySpan{bytes.Clone(span.from), bytes.Clone(span.end)},
		placeholder: newVersion(versionHeader{modRevision: revision, deleted: true}, nil, nil),
		begin:       s.history.end, cells: make([]uint32, 0, keys),
	}
	s.deferred.Store(d)
	return d
}

// nextDeleteBatch returns how many keys to pass to removeCells, which is at least one.
func (s *store) nextDeleteBatch() int {
	return int(max(1, min(uint64(s.knobs.DeleteBatchKeys.Or(deleteBatchKeys)), s.meter.visitsLeft())))
}

// removeCells deletes live keys, given their cell numbers in key order, at a revision that the
// caller commits later. It deletes the first key, and then as many as the step's work budget
// allows. It returns their last versions, in the array of the empty slice removed. Unlike removeAt,
// it needs no hash table, and searches the B-tree only once for each leaf.
func (s *store) removeCells(numbers []uint32, revision uint64, d *deferredDelete, removed []*version) []*version {
	s.completeIndex()
	pages := s.cells.load()
	for _, number := range numbers {
		removed = append(removed, pages.at(number).Load())
	}
	loadIntoCache(removed)

	s.btree.mu.Lock()
	for i, v := range removed {
		if d != nil {
			s.appendHistory(d.placeholder, v)
			d.cells = append(d.cells, numbers[i])
		} else {
			s.replace(&keyLocation{cellID: numbers[i], newest: v}, s.newTombstone(v, revision, s.history.end))
		}
		s.keys--
		s.dataBytes -= v.dataBytes()
		if s.meter.charge(visitWork + v.keyBytes()); v.lease() != 0 {
			s.moveToLease(&keyLocation{cellID: numbers[i]}, v.key(), v.lease(), 0)
		}
		if s.meter.exhausted() {
			removed = removed[:i+1]
			break
		}
	}
	for i := 0; i < len(removed); {
		key := removed[i].key()
		s.meter.chargeSearch(key)
		i += s.btree.markDeleted(key, numbers[i:len(removed)])
	}
	s.btree.historyEnd = s.history.end
	s.btree.mu.Unlock()
	return removed
}

// newTombstone returns the version that deletes old at a revision. number is the position of that
// write in the history.
func (s *store) newTombstone(old *version, revision, number uint64) *version {
	h := versionHeader{modRevision: revision, deleted: true, number: uint32(number)}
	return s.nextVersion(h, old, old.key(), nil)
}

// createTombstone gives the i-th key of d its tombstone, unless it has one.
func (s *store) createTombstone(d *deferredDelete, i int) {
	s.meter.charge(visitWork)
	number := d.begin + uint64(i)
	w := s.history.at(number)
	if w.current.Load() != d.placeholder {
		return
	}
	was := w.replaced.Load()
	if s.snapshot != nil && s.snapshot.revision < d.revision {
		s.snapshot.versions.save(d.cells[i], was)
	}
	now := s.newTombstone(was, d.revision, number)
	w.current.Store(now)
	s.cells.at(d.cells[i]).Store(now)
}

// createTombstoneAt gives the key at a location its tombstone, if d has deleted it.
func (s *store) createTombstoneAt(d *deferredDelete, at *keyLocation) {
	if at.newest == nil || !d.deletes(at.newest) {
		return
	}
	key, pages := at.newest.key(), s.cells.load()
	s.meter.chargeSearch(key)
	i, found := slices.BinarySearchFunc(d.cells, key, func(number uint32, key []byte) int {
		return bytes.Compare(pages.key(number), key)
	})
	if found { // otherwise the delete is paused, and has not reached this key
		s.createTombstone(d, i)
		at.newest = pages.at(at.cellID).Load()
	}
}

// createTombstones continues a deferredDelete that is committed, until the work budget is used up.
// It reports whether work is left.
func (s *store) createTombstones() (more bool) {
	d := s.deferred.Load()
	if d == nil || d.revision > s.revision.Load() {
		return false
	}
	for ; d.done < len(d.cells); d.done++ {
		if s.meter.exhausted() {
			return true
		}
		s.createTombstone(d, d.done)
	}
	s.deferred.Store(nil)
	d.cells = nil // a view may keep d for long
	return false
}
