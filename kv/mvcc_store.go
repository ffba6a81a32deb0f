package kv

import (
	"bytes"
	"math"
	"sync/atomic"

	"github.com/cespare/xxhash/v2"
)

// store keeps the versions of all keys. One goroutine writes, under a revision that no reader knows yet; commit makes all of it visible at once. Any
// number of goroutines read at the same time.
//
//	hash table of shards --+
//	                       +--> cell: newest version --> history: what it replaced --> ...
//	ordered index ---------+
type store struct {
	shards  []shard
	mask    uint64
	cells   cellPool
	btree   btree
	history history
	leases  leaseTable

	revision       atomic.Uint64
	pinnedRevision atomic.Uint64 // the lowest revision that a range is being read at; the highest number if there is none
	lostRevision   atomic.Uint64 // ranges that are being read at a revision below this one were too slow

	floor atomic.Uint64 // the oldest revision that can be read, or noHistory
	// incompleteFloor is the last floor whose own writes this node lacks, all or some; see retainFloorWrites. It is set before the first of them is forgotten.
	incompleteFloor atomic.Uint64
	// requestedFloor is the revision of the last Compact command; see CompactedByRequest.
	requestedFloor atomic.Uint64
	// Writes after the revision unread stay in memory, up to watchBytesMax; see RetainChanges.
	watchRevision, watchBytesMax atomic.Uint64

	// The rest is the writer's alone.
	keys, dataBytes     int64            // with the writes that are not committed
	segments            []historySegment // of the history above the floor, the oldest first
	historyBytes        uint64           // of the stretches
	restoringRevision   uint64           // revision of the history that is being restored
	unsegmentedBytes    uint64           // bytes of what was replaced since the last stretch was noted
	retainedBytes       uint64           // bytes of everything in the history, with what is below the floor and not forgotten yet
	sharedBytes         uint64           // the part of retained that takes no memory, since newer versions share it
	snapshotPinnedBytes uint64           // bytes that the history has forgotten and the snapshot may still need
	putBytes            uint64           // of the versions that puts in the history allocated
	encodedBytes        uint64           // what the writes in the history add to a snapshot
	snapshot            *Snapshot
	sparseShards        []int32 // shards that wait for a rebuild
	defrag              defragmenter
	meter               meter
	options             Options
}

// retainedBytesMax bounds what is kept for ranges that are being read. A range that is slower loses its revision and begins again.
const retainedBytesMax = 64 << 20

func (s *store) init(o Options) {
	s.options, s.meter = o, unlimited()
	s.shards = make([]shard, o.Shards)
	s.mask = uint64(o.Shards - 1)
	s.btree.cells, s.btree.generation = &s.cells, 1
	s.leases.cells = &s.cells
	s.pinnedRevision.Store(math.MaxUint64)
	s.watchRevision.Store(math.MaxUint64)
	s.floor.Store(noHistory)
	s.history.publish(0)
}

// locate says which shard a key is in, and by which tag its table finds it: bits of the hash that do not overlap.
func (s *store) locate(hash uint64) (number int32, tag uint32) {
	return int32(hash & s.mask), uint32(hash >> 32)
}

// keyLocation is where the writer found a key, or did not. It is valid until the next write.
type keyLocation struct {
	shard  int32
	tag    uint32
	cellID uint32   // of its cell, 0 if there is none
	newest *version // nil if there is no cell
}

// live is the key's version, nil if the key is not there.
func (at *keyLocation) live() *version {
	if at.newest == nil || at.newest.deleted() {
		return nil
	}
	return at.newest
}

// find looks a key up, with what the running transaction wrote. Writer only: without the lock, since nobody else changes a table.
func (s *store) find(key []byte, hash uint64) keyLocation {
	s.meter.charge(findWork + len(key))
	at := keyLocation{}
	at.shard, at.tag = s.locate(hash)
	at.cellID, at.newest = s.shards[at.shard].table.find(&s.cells, at.tag, key)
	return at
}

// each calls visit for every key as it is now, in their order. Writer only.
func (s *store) each(visit func(*version)) {
	s.ascend(nil, nil, func(v *version) bool { visit(v); return true })
}

// ascend calls visit for the keys from one on and, unless end is nil, before another one, in their order and with what the running transaction wrote,
// until it returns false. It must not write. Writer only.
func (s *store) ascend(from, end []byte, visit func(*version) bool) {
	w := iterator{view: &view{pages: s.cells.load(), root: s.btree.root}, skipDeleted: true}
	w.seek(from, &s.meter)
	var room [prefetchKeys]*version
	for most := 2; ; most = min(2*most, prefetchKeys) { // few at first: most ranges are short
		some := w.fetch(room[:0:most], false)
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

// latest returns a key's newest version, with what the running transaction wrote; nil if the key is not there. Writer only.
func (s *store) latest(key []byte) *version {
	at := s.find(key, xxhash.Sum64(key))
	return at.live()
}

// putAt writes a key under a revision that is committed later, and attaches it to a lease, 0 for none.
func (s *store) putAt(at *keyLocation, key, value []byte, lease, revision uint64) *version {
	h := versionHeader{createRevision: revision, modRevision: revision, version: 1, number: uint32(s.history.end), lease: lease}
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
		s.btree.markLive(key, at.cellID)
		s.meter.chargeSearch(key)
		s.btree.historyEnd = s.history.end
		s.btree.mu.Unlock()
	default:
		s.create(at, now)
	}
	s.moveToLease(at, key, before, lease)
	return now
}

// nextVersion makes the version that follows old, which is nil for a new key. It shares the memory
// of old if the write keeps its value or deletes it: such a command is small, and must not
// allocate by the size of what it names.
func (s *store) nextVersion(h versionHeader, old *version, key, value []byte) *version {
	s.meter.charge(versionWork)
	if old != nil && len(key)+len(value) > sharedBytesMin && (h.deleted || old.hasValue(value)) {
		return old.share(h)
	}
	s.meter.charge(len(key) + len(value))
	return newVersion(h, key, value)
}

// moveToLease detaches a key from a lease and attaches it to another one; 0 is none.
func (s *store) moveToLease(at *keyLocation, key []byte, from, to uint64) {
	if from != to {
		s.leases.moveKey(key, at.cellID, from, to)
		s.meter.chargeSearch(key)
	}
}

// restoreItem adds a key that is not there with all its numbers, for a store that is being restored.
func (s *store) restoreItem(h versionHeader, key, value []byte) {
	at := s.find(key, xxhash.Sum64(key))
	v := newVersion(h, key, value)
	s.keys++
	s.dataBytes += v.dataBytes()
	s.insert(&at, v) // without the lock, since nobody else has the store yet
	s.shards[at.shard].insert(at.tag, at.cellID)
	if h.lease != 0 {
		s.leases.moveKey(key, at.cellID, 0, h.lease)
	}
}

// replace puts a version in the place of the one before. What counted until now can be found before it can be missed.
func (s *store) replace(at *keyLocation, now *version) {
	if s.snapshot != nil {
		s.snapshot.versions.save(at.cellID, at.newest)
	}
	s.appendHistory(now, at.newest.forHistory())
	s.cells.at(at.cellID).Store(now)
}

// appendHistory appends a write to the history.
func (s *store) appendHistory(now, was *version) {
	s.history.append(now, was)
	bytes := was.historyBytes()
	s.retainedBytes += bytes
	s.unsegmentedBytes += bytes
	s.putBytes += now.putBytes()
	s.sharedBytes += now.reusedBytes()
	s.encodedBytes += encodedBytes(now, was)
}

func (s *store) create(at *keyLocation, now *version) {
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

// insert gives a version a cell in the index. Under the index' lock.
func (s *store) insert(at *keyLocation, v *version) {
	at.cellID = s.cells.allocate(s.btree.oldestView())
	s.cells.at(at.cellID).Store(v)
	s.btree.insert(v.key(), at.cellID)
}

// release gives everything up. Readers find nothing from now on.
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
	s.snapshot, s.defrag = nil, defragmenter{}
}

// remove deletes a key under a revision that is committed later. It returns the version that it had, nil if there was none.
func (s *store) remove(key []byte, revision uint64) (before *version) {
	at := s.find(key, xxhash.Sum64(key))
	if before = at.live(); before != nil {
		s.removeAt(&at, revision)
	}
	return before
}

// removeAt deletes a key that is there. Its cell stays, with a version that says so, until the history forgets it.
func (s *store) removeAt(at *keyLocation, revision uint64) {
	key, lease := at.newest.key(), at.newest.lease()
	h := versionHeader{modRevision: revision, deleted: true, number: uint32(s.history.end)}
	now := s.nextVersion(h, at.newest, key, nil)
	s.keys--
	s.dataBytes -= at.newest.dataBytes()
	s.btree.mu.Lock()
	s.replace(at, now)
	s.btree.markDeleted(key, at.cellID)
	s.btree.historyEnd = s.history.end
	s.btree.mu.Unlock()
	s.shards[at.shard].deletes++
	s.meter.chargeSearch(key)
	s.moveToLease(at, key, lease, 0)
}

// commitTrimMax is how many writes a commit forgets at most. It is more than most commits write, so that the rest, after a large one, gets less and less;
// Maintain forgets it sooner.
const commitTrimMax = 16

// commit makes everything visible that was written since the last one.
func (s *store) commit(revision uint64) {
	s.revision.Store(revision)
	s.defrag.peak = max(s.defrag.peak, s.size())
	s.trimHistory(commitTrimMax)
}

// trimHistory drops writes from the history that are not above the floor and that no range or watch needs, at most so many, and with a delete what was left of the
// key. It returns whether there are more.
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
		if was.packed() {
			s.defrag.garbage += was.dataBytes()
		}
		if now.deleted() {
			s.purgeTombstone(now)
		}
	}
	return false
}

// purgeTombstone takes a deleted key out of table and index, unless it was written again.
func (s *store) purgeTombstone(deleted *version) {
	key := deleted.key()
	at := s.find(key, xxhash.Sum64(key))
	if at.newest != deleted {
		return
	}
	s.shards[at.shard].remove(at.tag, at.cellID)
	s.meter.chargeSearch(key)
	s.btree.mu.Lock()
	s.btree.remove(key, at.cellID)
	s.cells.free.push(at.cellID, s.btree.generation)
	oldest := s.btree.oldestView()
	s.btree.mu.Unlock()
	s.cells.clearFreed(oldest, 2) // more than one, so that it catches up after a view was closed
	s.queueIfSparse(at.shard)
}

// get reads a key at the newest revision. The revision returned is one at which the key was what is returned.
func (s *store) get(key []byte) (*version, uint64) {
	number, tag := s.locate(xxhash.Sum64(key))
	shard := &s.shards[number]
	revision := s.revision.Load()
	shard.mu.RLock()
	_, newest := shard.table.find(&s.cells, tag, key)
	if newest == nil {
		revision = s.revision.Load() // under the lock: nobody could add the key meanwhile
		shard.mu.RUnlock()
		return nil, revision
	}
	shard.mu.RUnlock()
	v := newest
	for v.modRevision > revision {
		if revision = s.revision.Load(); newest.modRevision <= revision {
			v, revision = newest, newest.modRevision // not the later one: it may have been replaced since
			break
		}
		if v = s.history.predecessor(v); v == nil {
			v = newest // its transaction was committed at this moment
		}
	}
	if v.deleted() {
		return nil, revision
	}
	return v, revision
}
