package kv

import (
	"bytes"
	"sync/atomic"
)

// snapshotVersions holds what the writer replaced while a snapshot is read: for each key the version that counted when it was frozen, until the walk has passed
// the key. So a key that is written a thousand times meanwhile costs one old version.
type snapshotVersions struct {
	revision  uint64
	floor     uint64                               // of the history: what was deleted above it had a version there
	pages     []atomic.Pointer[[cellsPerPage]cell] // by the number of the cell; a page is made when it is first needed
	scannedTo atomic.Pointer[version]              // the key up to which the snapshot has read
	count     atomic.Int64
}

func newSnapshotVersions(s *store, floor uint64) *snapshotVersions {
	return &snapshotVersions{revision: s.revision.Load(), floor: floor, pages: make([]atomic.Pointer[[cellsPerPage]cell], len(s.cells.load()))}
}

// save is called by the writer before a cell gets another version.
func (k *snapshotVersions) save(number uint32, old *version) {
	if old.modRevision > k.revision || old.deleted() && old.modRevision <= k.floor {
		return
	}
	if passed := k.scannedTo.Load(); passed != nil && bytes.Compare(old.key(), passed.key()) <= 0 {
		return
	}
	at := &k.pages[number/cellsPerPage]
	page := at.Load()
	if page == nil {
		page = new([cellsPerPage]cell)
		at.Store(page)
	}
	page[number%cellsPerPage].Store(old)
	k.count.Add(1)
}

// take returns a cell's version at the revision, which may be a deletion, nil if there was none, and keeps it no longer.
func (k *snapshotVersions) take(p cellPages, number uint32) *version {
	v := p.at(number).Load()
	if v.modRevision > k.revision { // it was replaced, and before that it was kept
		v = nil
		if page := k.pages[number/cellsPerPage].Load(); page != nil {
			if v = page[number%cellsPerPage].Swap(nil); v != nil {
				k.count.Add(-1)
			}
		}
	}
	if v != nil {
		k.scannedTo.Store(v)
	}
	return v
}
