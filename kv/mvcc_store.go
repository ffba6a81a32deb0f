package kv

import (
	"bytes"
	"math"
	"sync/atomic"

	"github.com/cespare/xxhash/v2"
	"github.com/lockstepdb/lockstep/internal/lib/knobs"
)

// store is the MVCC storage of all keys. One goroutine writes at a revision that readers do not see
// yet, and commit then makes all those writes visible at once. Any number of goroutines read
// concurrently.
//
//	sharded hash table --+
//	                     +--> cell: newest version --> history: its predecessor --> ...
//	B-tree --------------+
type store struct {
	shards  []shard
	mask    uint64
	cells   cellPool
	btree   btree
	history history
	leases  leaseTable

	revision       atomic.Uint64
	pinnedRevision atomic.Uint64 // lowest revision that a range read has pinned, or pinNothing
	// lostRevision is the revision below which range reads in progress fail, because versions that
	// they need were trimmed from the history.
	lostRevision atomic.Uint64

	deferred atomic.Pointer[deferredDelete] // the delete that lacks tombstones, or nil

	floor atomic.Uint64 // the oldest readable revision, or noHistory
	// incompleteFloor is the latest compaction floor whose own writes (those made at exactly that
	// revision) this node has dropped or never had. A watch cannot start at such a floor; see
	// retainFloorWrites. It is set before the first of those writes is trimmed.
	incompleteFloor atomic.Uint64
	// requestedFloor is the revision of the last Compact command from a client; see
	// CompactedByRequest.
	requestedFloor atomic.Uint64
	// The writes after watchRevision stay in memory for watchers, until the history's puts exceed
	// watchBytesMax bytes; see RetainChanges.
	watchRevision, watchBytesMax atomic.Uint64

	// Only the writer uses the remaining fields.
	keys, dataBytes   int64            // including uncommitted writes
	segments          []historySegment // summary of the uncompacted history, oldest first
	historyBytes      uint64           // sum of the segments' bytes
	restoringRevision uint64           // revision that restoreWrite is replaying
	// unindexedFrom is the first cell number whose key the B-tree lacks, or 0; see deferIndex.
	unindexedFrom uint32
	// unsegmentedBytes is the size of the replaced versions that no element of segments counts yet.
	unsegmentedBytes uint64
	// retainedBytes is the size of the history, including compacted writes that are not trimmed
	// yet.
	retainedBytes uint64
	// sharedBytes is the part of retainedBytes that takes no memory of its own, because newer
	// versions reuse the same key and value.
	sharedBytes uint64
	// snapshotPinnedBytes is the size of the versions that were trimmed from the history, but that
	// the snapshot in progress may still keep in memory.
	snapshotPinnedBytes uint64
	putBytes            uint64 // bytes that the puts in the history allocated
	encodedBytes        uint64 // what the history adds to a snapshot
	// snapshot is the snapshot in progress, or nil.
	snapshot     *Snapshot
	sparseShards []int32 // shards that wait for a rebuild
	defrag       defragmenter
	drafts       drafts // for the log entry or snapshot chunk in progress
	meter        meter
	options      Options
	knobs        knobs.Set
}

// retainedBytesMax bounds the bytes of compacted history that are kept for range reads in progress.
// A read that would need more fails, and is retried if it asked for the newest revision.
const retainedBytesMax = 64 << 20

func (s *store) init(o Options) {
	s.options, s.knobs, s.meter = o, o.Knobs.Value(), unlimited()
	s.shards = make([]shard, o.Shards)
	s.mask = uint64(o.Shards - 1)
	s.btree.cells, s.btree.generation = &s.cells, 1
	s.btree.leafKeys, s.btree.branchChildren = s.knobs.LeafKeys, s.knobs.BranchChildren
	s.cells.free.blockCells = s.knobs.FreeBlockCells
	s.leases.cells, s.leases.partKeys = &s.cells, s.knobs.LeasePartKeys
	s.pinnedRevision.Store(math.MaxUint64)
	s.watchRevision.Store(math.MaxUint64)
	s.floor.Store(noHistory)
	s.history.publish(0)
}

// locate splits a key's hash into the shard number (low bits) and the tag (high 32 bits), which
// that shard's hash table stores instead of the key.
func (s *store) locate(hash uint64) (number int32, tag uint32) {
	return int32(hash & s.mask), uint32(hash >> 32)
}

// keyLocation is the result of the writer's lookup of a key, found or not. It is valid until the
// next write.
type keyLocation struct {
	shard  int32
	tag    uint32
	cellID uint32   // 0 if the key has no cell
	newest *version // may be a tombstone; nil if the key has no cell
}

// live returns the key's version, or nil if the key is absent or deleted.
func (at *keyLocation) live() *version {
	if at.newest == nil || at.newest.deleted() {
		return nil
	}
	return at.newest
}

// find looks a key up, including the uncommitted writes of the current transaction. Writer only: it
// takes no lock, because no other goroutine modifies the hash table.
func (s *store) find(key []byte, hash uint64) keyLocation {
	s.meter.charge(findWork + len(key))
	at := keyLocation{}
	at.shard, at.tag = s.locate(hash)
	at.cellID, at.newest = s.shards[at.shard].table.find(&s.cells, at.tag, key)
	if d := s.deferred.Load(); d != nil {
		s.createTombstoneAt(d, &at)
	}
	return at
}

// each calls visit for the newest version of every live key, in key order. Writer only.
func (s *store) each(visit func(*version)) {
	s.ascend(nil, nil, func(v *version) bool { visit(v); return true })
}

// ascend calls visit for the live keys in [from, end), in order, until visit returns false. A nil
// end means no upper bound. It sees the uncommitted writes of the current transaction. visit must
// not write. Writer only.
func (s *store) ascend(from, end []byte, visit func(*version) bool) {
	s.completeIndex()
	it := iterator{view: &view{pages: s.cells.load(), root: s.btree.root}, skipDeleted: true}
	it.seek(from, &s.meter)
	var buffer [prefetchKeys]*version
	for most := 2; ; most = min(2*most, prefetchKeys) { // start small: most ranges are short
		some := it.fetch(buffer[:0:most], false, &s.meter)
		for _, v := range some {
			s.meter.charge(visitWork + v.keyBytes())
			if end != nil && bytes.Compare(v.key(), end) >= 0 || !visit(v) {
				return
			}
		}
		if len(some) < most {
			return
		}
	}
}

// latest returns a key's newest version, committed or not, or nil if the key is absent. Writer
// only.
func (s *store) latest(key []byte) *version {
	at := s.find(key, xxhash.Sum64(key))
	return at.live()
}

// putAt writes a key at a revision that the caller commits later, and attaches it to a lease (0 for
// none).
func (s *store) putAt(at *keyLocation, key, value []byte, lease, revision uint64) *version {
	h := versionHeader{
		createRevision: revision, modRevision: revision, version: 1, number: uint32(s.history.end), lease: lease,
	}
	s.shards[at.shard].operations++
	old, before := at.live(), uint64(0)
	if old != nil {
		h.createRevision, h.version, before = old.createRevision, old.version()+1, old.lease()
		s.dataBytes -= old.dataBytes()
	} else {
		s.keys++
	}
	now := s.nextVersion(h, old, key, value)
	s.dataBytes += now.dataBytes()
	switch {
	case old != nil:
		s.replace(at, now)
	case at.newest != nil:
		s.btree.mu.Lock()
		s.replace(at, now)
		if s.isIndexed(at.cellID) {
			s.btree.markLive(key, at.cellID)
		}
		s.meter.chargeSearch(key)
		s.btree.historyEnd = s.history.end
		s.btree.mu.Unlock()
	default:
		s.create(at, now)
	}
	s.moveToLease(at, key, before, lease)
	return now
}

// nextVersion creates the version that follows old, which is nil for a new key. If the write keeps
// the value or deletes the key, it shares the memory of old, unless a copy would take at most
// sharedBytesMin bytes. Such a command is small, and must not allocate in proportion to the size of
// the item.
func (s *store) nextVersion(h versionHeader, old *version, key, value []byte) *version {
	s.meter.charge(versionWork)
	large := len(key)+len(value) > s.knobs.SharedBytes.Or(sharedBytesMin)
	if old != nil && large && (h.deleted || old.hasValue(value)) {
		return old.share(h)
	}
	s.meter.charge(len(key) + len(value))
	return s.drafts.newVersion(h, key, value)
}

// moveToLease detaches a key from one lease and attaches it to another. An id of 0 means no lease.
func (s *store) moveToLease(at *keyLocation, key []byte, from, to uint64) {
	if from != to {
		s.leases.moveKey(key, at.cellID, from, to)
		s.meter.chargeSearch(key)
	}
}

// restoreItem adds a new key with the given metadata to a store that is being restored.
func (s *store) restoreItem(h versionHeader, key, value []byte) {
	at := s.find(key, xxhash.Sum64(key))
	v := s.drafts.newVersion(h, key, value)
	s.keys++
	s.dataBytes += v.dataBytes()
	at.cellID = s.cells.allocate(s.btree.oldestView()) // without a lock: there are no readers yet
	s.cells.at(at.cellID).Store(v)
	s.btree.load(v.key(), at.cellID)
	s.shards[at.shard].load(at.tag, at.cellID)
	if h.lease != 0 {
		s.leases.moveKey(key, at.cellID, 0, h.lease)
	}
}

// replace makes the given version the key's newest one. It saves the old version for the snapshot
// and in the history first, so that a reader who sees the new version always finds the old one.
func (s *store) replace(at *keyLocation, now *version) {
	if s.snapshot != nil {
		s.snapshot.versions.save(at.cellID, at.newest)
	}
	s.appendHistory(now, at.newest.forHistory())
	s.cells.at(at.cellID).Store(now)
}

// appendHistory appends a write to the history, given the version that it created (now) and the one
// that it replaced (was). It also updates the history's byte counts.
func (s *store) appendHistory(now, was *version) {
	s.history.append(now, was)
	bytes := was.historyBytes()
	s.retainedBytes += bytes
	s.unsegmentedBytes += bytes
	s.putBytes += now.putBytes()
	s.sharedBytes += now.reusedBytes()
	s.encodedBytes += encodedBytes(now, was)
}

// create adds a key, with the given first version. The key must not be in the hash table or the
// B-tree, not even as a tombstone.
func (s *store) create(at *keyLocation, now *version) {
	if s.unindexedFrom != 0 { // there are no readers, so no lock is needed
		s.appendHistory(now, neverExisted)
		s.btree.historyEnd = s.history.end
		s.insert(at, now)
		s.shards[at.shard].load(at.tag, at.cellID)
		return
	}
	s.btree.mu.Lock()
	s.appendHistory(now, neverExisted)
	s.btree.historyEnd = s.history.end
	s.insert(at, now)
	s.btree.mu.Unlock()
	s.meter.chargeSearch(now.key())
	if table := &s.shards[at.shard].table; table.isFull() {
		s.meter.charge(table.count * rehashWork)
	}
	s.shards[at.shard].insert(at.tag, at.cellID)
}

// insert allocates a cell, the pointer to a key's newest version, for the new key of v. It adds the
// key to the B-tree, and sets at.cellID. The caller holds the B-tree's lock.
func (s *store) insert(at *keyLocation, v *version) {
	at.cellID = s.cells.allocate(s.btree.oldestView())
	s.cells.at(at.cellID).Store(v)
	if s.isIndexed(at.cellID) {
		s.btree.insert(v.key(), at.cellID)
	}
}

// release drops all data. Readers find nothing afterwards.
func (s *store) release() {
	for i := range s.shards {
		shard := &s.shards[i]
		shard.mu.Lock()
		shard.table = hashTable{}
		shard.mu.Unlock()
	}
	s.btree.mu.Lock()
	s.btree.root = child{}
	s.btree.mu.Unlock()
	s.leases.release()
	s.cells.pages.Store(nil)
	s.history.blocks.Store(nil)
	s.deferred.Store(nil)
	s.snapshot, s.defrag, s.drafts = nil, defragmenter{}, drafts{}
}

// remove deletes a key at a revision that the caller commits later. It returns the deleted version,
// or nil if the key was absent.
func (s *store) remove(key []byte, revision uint64) (before *version) {
	at := s.find(key, xxhash.Sum64(key))
	if before = at.live(); before != nil {
		s.removeAt(&at, revision)
	}
	return before
}

// removeAt deletes an existing key. Its cell holds a tombstone until the delete is trimmed from the
// history.
func (s *store) removeAt(at *keyLocation, revision uint64) {
	key, lease := at.newest.key(), at.newest.lease()
	now := s.newTombstone(at.newest, revision, s.history.end)
	s.keys--
	s.dataBytes -= at.newest.dataBytes()
	s.btree.mu.Lock()
	s.replace(at, now)
	if s.isIndexed(at.cellID) {
		s.btree.markDeleted(key, []uint32{at.cellID})
	}
	s.btree.historyEnd = s.history.end
	s.btree.mu.Unlock()
	s.meter.chargeSearch(key)
	s.moveToLease(at, key, lease, 0)
}

// commitTrimMax is the most writes that a commit trims from the history. It is more than most
// commits add, so the backlog after a large commit keeps shrinking. Maintain clears the backlog
// sooner.
const commitTrimMax = 16

// commit makes all writes since the previous commit visible to readers.
func (s *store) commit(revision uint64) {
	s.revision.Store(revision)
	s.defrag.peak = max(s.defrag.peak, s.size())
	s.trimHistory(s.knobs.CommitTrimWrites.Or(commitTrimMax))
}

// trimHistory frees the oldest writes of the history, at most as many as the parameter writes says.
// It stops at the first write that is above the compaction floor, or that a range read or a watcher
// still needs and that fits their memory limits. Trimming a delete also purges the key's tombstone.
// It reports whether more writes can be trimmed.
func (s *store) trimHistory(writes int) (more bool) {
	h := &s.history
	for ; h.begin < h.end; writes-- {
		w := h.at(h.begin)
		now, was := w.current.Load(), w.replaced.Load()
		if now.modRevision > s.compacted() || now.modRevision == s.floor.Load() && s.retainFloorWrites() {
			return false
		}
		if now.modRevision > s.watchRevision.Load() && s.putBytes <= s.watchBytesMax.Load() {
			return false
		}
		needed := now.modRevision > s.pinnedRevision.Load()
		if needed && s.retainedBytes <= s.historyBytes+retainedBytesMax {
			return false
		}
		if writes == 0 || s.meter.exhausted() {
			return true
		}
		if d := s.deferred.Load(); d != nil && h.begin >= d.begin {
			return true
		}
		s.meter.charge(visitWork)
		if needed {
			s.lostRevision.Store(now.modRevision)
		}
		if s.snapshot == nil || h.begin >= s.snapshot.history.end {
			w.replaced.Store(nil)
			w.current.Store(nil)
		}
		h.begin++
		s.retainedBytes -= was.historyBytes()
		s.sharedBytes -= now.reusedBytes()
		if s.snapshot != nil && was.modRevision <= s.snapshot.revision {
			s.snapshotPinnedBytes += was.historyBytes() - now.reusedBytes()
		}
		s.putBytes -= now.putBytes()
		s.encodedBytes -= encodedBytes(now, was)
		s.defrag.countTrimmed(now, was)
		if now.deleted() {
			s.purgeTombstone(now)
		}
	}
	return false
}

// purgeTombstone removes a deleted key from the hash table and the B-tree, unless the key was
// written again.
func (s *store) purgeTombstone(deleted *version) {
	key := deleted.key()
	at := s.find(key, xxhash.Sum64(key))
	if at.newest != deleted {
		return
	}
	s.shards[at.shard].remove(at.tag, at.cellID)
	s.meter.chargeSearch(key)
	s.btree.mu.Lock()
	if s.isIndexed(at.cellID) {
		s.btree.remove(key, at.cellID)
	} else {
		s.cells.at(at.cellID).Store(nil)
	}
	s.cells.free.push(at.cellID, s.btree.generation)
	oldest := s.btree.oldestView()
	s.btree.mu.Unlock()
	// Clear two freed cells for the one just freed, so that the backlog from an open read view
	// shrinks after that view is closed.
	s.cells.clearFreed(oldest, 2)
	s.queueIfSparse(at.shard)
}

// get reads a key's newest committed version, or nil if the key is absent. It also returns a
// revision at which that was the key's state.
func (s *store) get(key []byte) (*version, uint64) {
	number, tag := s.locate(xxhash.Sum64(key))
	shard := &s.shards[number]
	revision := s.revision.Load()
	deferred := s.deferred.Load()
	shard.mu.RLock()
	_, newest := shard.table.find(&s.cells, tag, key)
	if newest == nil {
		revision = s.revision.Load() // under the lock, so the writer cannot add the key meanwhile
		shard.mu.RUnlock()
		return nil, revision
	}
	shard.mu.RUnlock()
	v := newest
	for v.modRevision > revision {
		if revision = s.revision.Load(); newest.modRevision <= revision {
			// The newest version that was found has been committed meanwhile. Return it with its
			// own revision, because by the store's revision the key may have been written again.
			v, revision = newest, newest.modRevision
			break
		}
		if v = s.history.predecessor(v); v == nil {
			v = newest // the write was just committed and trimmed
		}
	}
	if v.deleted() || deferred.hides(v, revision) {
		return nil, revision
	}
	return v, revision
}
