package kv

import (
	"bytes"
	"sync/atomic"
)

// snapshotVersions saves the old version of each key that is overwritten during a snapshot, until
// the snapshot's scan has passed that key. Invariant: it holds at most one version per key, even if
// the key is written a thousand times.
type snapshotVersions struct {
	// revision is the revision at which the snapshot was frozen.
	revision uint64
	// floor is the snapshot's compaction floor. The snapshot holds the keys as of that revision, so
	// it still needs a key that was deleted later.
	floor     uint64
	pages     []atomic.Pointer[[cellsPerPage]cell] // by cell number; allocated on first use
	scannedTo atomic.Pointer[version]              // the last key that the scan has read
	count     atomic.Int64
}

func newSnapshotVersions(s *store, floor uint64) *snapshotVersions {
	return &snapshotVersions{
		revision: s.revision.Load(), floor: floor,
		pages: make([]atomic.Pointer[[cellsPerPage]cell], len(s.cells.load())),
	}
}

// save keeps old, the version in the cell with the given number, if the snapshot still needs it.
// The writer calls save before it overwrites that cell.
func (sv *snapshotVersions) save(number uint32, old *version) {
	if old.modRevision > sv.revision || old.deleted() && old.modRevision <= sv.floor {
		return
	}
	if passed := sv.scannedTo.Load(); passed != nil && bytes.Compare(old.key(), passed.key()) <= 0 {
		return
	}
	at := &sv.pages[number/cellsPerPage]
	page := at.Load()
	if page == nil {
		page = new([cellsPerPage]cell)
		at.Store(page)
	}
	page[number%cellsPerPage].Store(old)
	sv.count.Add(1)
}

// take returns the version that the cell with the given number had at the snapshot's revision, and
// forgets the copy that save kept, if any. The result may be a tombstone, and is nil if the key had
// no version then.
func (sv *snapshotVersions) take(p cellPages, number uint32) *version {
	v := p.at(number).Load()
	// If the key was overwritten since the snapshot began, use the version that save kept.
	if v.modRevision > sv.revision {
		v = nil
		if page := sv.pages[number/cellsPerPage].Load(); page != nil {
			if v = page[number%cellsPerPage].Swap(nil); v != nil {
				sv.count.Add(-1)
			}
		}
	}
	if v != nil {
		sv.scannedTo.Store(v)
	}
	return v
}
