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
	cells   cells
	order   order
	history history
	leases  leases

	revision atomic.Uint64
	needed   atomic.Uint64 // the lowest revision that a range is being read at; the highest number if there is none
	lost     atomic.Uint64 // ranges that are being read at a revision below this one were too slow

	floor atomic.Uint64 // the oldest revision that can be read, or noHistory
	// bareFloor is the last floor whose own writes this node lacks, all or some; see keepsFloor. It is set before the first of them is forgotten.
	bareFloor atomic.Uint64
	// requestedFloor is the revision of the last Compact command; see CompactedByRequest.
	requestedFloor atomic.Uint64
	// Writes after the revision unread stay in memory, up to unreadBytesMax; see RetainChanges.
	unread, unreadBytesMax atomic.Uint64

	// The rest is the writer's alone.
	keys, dataBytes int64     // with the writes that are not committed
	stretches       []stretch // of the history above the floor, the oldest first
	historyBytes    uint64    // of the stretches
	pending         uint64    // revision of the history that is being restored
	written         uint64    // bytes of what was replaced since the last stretch was noted
	retained        uint64    // bytes of everything in the history, with what is below the floor and not forgotten yet
	reused          uint64    // the part of retained that takes no memory, since newer versions share it
	pinned          uint64    // bytes that the history has forgotten and the snapshot may still need
	putBytes        uint64    // of the versions that puts in the history allocated
	encodedBytes    uint64    // what the writes in the history add to a snapshot
	snapshot        *Snapshot
	sparse          []int32 // shards that wait for a rebuild
	packing         packing
	meter           meter
	options         Options
}

// retainedBytesMax bounds what is kept for ranges that are being read. A range that is slower loses its revision and begins again.
const retainedBytesMax = 64 << 20

func (s *store) init(o Options) {
	s.options, s.meter = o, unlimited()
	s.shards = make([]shard, o.Shards)
	s.mask = uint64(o.Shards - 1)
	s.order.cells, s.order.generation = &s.cells, 1
	s.leases.cells = &s.cells
	s.needed.Store(math.MaxUint64)
	s.unread.Store(math.MaxUint64)
	s.floor.Store(noHistory)
	s.history.publish(0)
}

// place says which shard a key is in, and by which tag its table finds it: bits of the hash that do not overlap.
func (s *store) place(hash uint64) (number int32, tag uint32) {
	return int32(hash & s.mask), uint32(hash >> 32)
}

// spot is where the writer found a key, or did not. It is valid until the next write.
type spot struct {
	shard  int32
	tag    uint32
	number uint32   // of its cell, 0 if there is none
	newest *version // nil if there is no cell
}

// live is the key's version, nil if the key is not there.
func (at *spot) live() *version {
	if at.newest == nil || at.newest.deleted() {
		return nil
	}
	return at.newest
}

// find looks a key up, with what the running transaction wrote. Writer only: without the lock, since nobody else changes a table.
func (s *store) find(key []byte, hash uint64) spot {
	s.meter.charge(findWork + len(key))
	at := spot{}
	at.shard, at.tag = s.place(hash)
	at.number, at.newest = s.shards[at.shard].table.find(&s.cells, at.tag, key)
	return at
}

// each calls visit for every key as it is now, in their order. Writer only.
func (s *store) each(visit func(*version)) {
	s.ascend(nil, nil, func(v *version) bool { visit(v); return true })
}

// ascend calls visit for the keys from one on and, unless end is nil, before another one, in their order and with what the running transaction wrote,
// until it returns false. It must not write. Writer only.
func (s *store) ascend(from, end []byte, visit func(*version) bool) {
	w := walk{view: &view{pages: s.cells.load(), root: s.order.root}, living: true}
	w.seek(from, &s.meter)
	var room [rangeAhead]*version
	for most := 2; ; most = min(2*most, rangeAhead) { // few at first: most ranges are short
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
func (s *store) putAt(at *spot, key, value []byte, lease, revision uint64) *version {
	h := head{createRevision: revision, modRevision: revision, version: 1, number: uint32(s.history.end), lease: lease}
	old, before := at.live(), uint64(0)
	if old != nil {
		h.createRevision, h.version, before = old.createRevision, old.version()+1, old.lease()
		s.dataBytes -= old.dataBytes()
	} else {
		s.keys++
	}
	now := s.successor(h, old, key, value)
	s.dataBytes += now.dataBytes()
	switch {
	case old != nil:
		s.replace(at, now)
	case at.newest != nil:
		s.order.mu.Lock()
		s.replace(at, now)
		s.order.revive(key, at.number)
		s.meter.chargeSearch(key)
		s.order.changes = s.history.end
		s.order.mu.Unlock()
	default:
		s.create(at, now)
	}
	s.moveToLease(at, key, before, lease)
	return now
}

// successor makes the version that follows old, which is nil for a new key. It shares the memory
// of old if the write keeps its value or deletes it: such a command is small, and must not
// allocate by the size of what it names.
func (s *store) successor(h head, old *version, key, value []byte) *version {
	s.meter.charge(versionWork)
	if old != nil && len(key)+len(value) > sharedBytesMin && (h.deleted || old.hasValue(value)) {
		return old.share(h)
	}
	s.meter.charge(len(key) + len(value))
	return newVersion(h, key, value)
}

// moveToLease detaches a key from a lease and attaches it to another one; 0 is none.
func (s *store) moveToLease(at *spot, key []byte, from, to uint64) {
	if from != to {
		s.leases.move(key, at.number, from, to)
		s.meter.chargeSearch(key)
	}
}

// load adds a key that is not there with all its numbers, for a store that is being restored.
func (s *store) load(h head, key, value []byte) {
	at := s.find(key, xxhash.Sum64(key))
	v := newVersion(h, key, value)
	s.keys++
	s.dataBytes += v.dataBytes()
	s.insert(&at, v) // without the lock, since nobody else has the store yet
	s.shards[at.shard].insert(at.tag, at.number)
	if h.lease != 0 {
		s.leases.move(key, at.number, 0, h.lease)
	}
}

// replace puts a version in the place of the one before. What counted until now can be found before it can be missed.
func (s *store) replace(at *spot, now *version) {
	if s.snapshot != nil {
		s.snapshot.kept.keep(at.number, at.newest)
	}
	s.log(now, at.newest.replaced())
	s.cells.at(at.number).Store(now)
}

// log appends a write to the history.
func (s *store) log(now, was *version) {
	s.history.append(now, was)
	bytes := was.historyBytes()
	s.retained += bytes
	s.written += bytes
	s.putBytes += now.putBytes()
	s.reused += now.reusedBytes()
	s.encodedBytes += encodedBytes(now, was)
}

func (s *store) create(at *spot, now *version) {
	s.order.mu.Lock()
	s.log(now, absent)
	s.order.changes = s.history.end
	s.insert(at, now)
	s.order.mu.Unlock()
	s.meter.chargeSearch(now.key())
	if table := &s.shards[at.shard].table; table.full() {
		s.meter.charge(table.count * rehashWork)
	}
	s.shards[at.shard].insert(at.tag, at.number)
}

// insert gives a version a cell in the index. Under the index' lock.
func (s *store) insert(at *spot, v *version) {
	at.number = s.cells.take(s.order.oldestView())
	s.cells.at(at.number).Store(v)
	s.order.insert(v.key(), at.number)
}

// release gives everything up. Readers find nothing from now on.
func (s *store) release() {
	for i := range s.shards {
		shard := &s.shards[i]
		shard.mu.Lock()
		shard.table = table{}
		shard.mu.Unlock()
	}
	s.order.mu.Lock()
	s.order.root = child{}
	s.order.mu.Unlock()
	s.leases.release()
	s.cells.pages.Store(nil)
	s.history.blocks.Store(nil)
	s.snapshot, s.packing = nil, packing{}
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
func (s *store) removeAt(at *spot, revision uint64) {
	key, lease := at.newest.key(), at.newest.lease()
	h := head{modRevision: revision, deleted: true, number: uint32(s.history.end)}
	now := s.successor(h, at.newest, key, nil)
	s.keys--
	s.dataBytes -= at.newest.dataBytes()
	s.order.mu.Lock()
	s.replace(at, now)
	s.order.bury(key, at.number)
	s.order.changes = s.history.end
	s.order.mu.Unlock()
	s.shards[at.shard].deletes++
	s.meter.chargeSearch(key)
	s.moveToLease(at, key, lease, 0)
}

// forgetMax is how many writes a commit forgets at most. It is more than most commits write, so that the rest, after a large one, gets less and less;
// Maintain forgets it sooner.
const forgetMax = 16

// commit makes everything visible that was written since the last one.
func (s *store) commit(revision uint64) {
	s.revision.Store(revision)
	s.packing.peak = max(s.packing.peak, s.size())
	s.forget(forgetMax)
}

// forget drops writes from the history that are not above the floor and that no range or watch needs, at most so many, and with a delete what was left of the
// key. It returns whether there are more.
func (s *store) forget(writes int) (more bool) {
	h := &s.history
	for ; h.begin < h.end; writes-- {
		w := h.at(h.begin)
		now, was := w.now.Load(), w.was.Load()
		if now.modRevision > s.compacted() || now.modRevision == s.floor.Load() && s.keepsFloor() {
			return false
		}
		if now.modRevision > s.unread.Load() && s.putBytes <= s.unreadBytesMax.Load() {
			return false
		}
		needed := now.modRevision > s.needed.Load()
		if needed && s.retained <= s.historyBytes+retainedBytesMax {
			return false
		}
		if writes == 0 || s.meter.exhausted() {
			return true
		}
		s.meter.charge(visitWork)
		if needed {
			s.lost.Store(now.modRevision)
		}
		if s.snapshot == nil || h.begin >= s.snapshot.history.end {
			w.was.Store(nil)
			w.now.Store(nil)
		}
		h.begin++
		s.retained -= was.historyBytes()
		s.reused -= now.reusedBytes()
		if s.snapshot != nil && was.modRevision <= s.snapshot.revision {
			s.pinned += was.historyBytes() - now.reusedBytes()
		}
		s.putBytes -= now.putBytes()
		s.encodedBytes -= encodedBytes(now, was)
		if was.packed() {
			s.packing.lost += was.dataBytes()
		}
		if now.deleted() {
			s.bury(now)
		}
	}
	return false
}

// bury takes a deleted key out of table and index, unless it was written again.
func (s *store) bury(deleted *version) {
	key := deleted.key()
	at := s.find(key, xxhash.Sum64(key))
	if at.newest != deleted {
		return
	}
	s.shards[at.shard].remove(at.tag, at.number)
	s.meter.chargeSearch(key)
	s.order.mu.Lock()
	s.order.remove(key, at.number)
	s.cells.free.put(at.number, s.order.generation)
	oldest := s.order.oldestView()
	s.order.mu.Unlock()
	s.cells.clean(oldest, 2) // more than one, so that it catches up after a view was closed
	s.queueIfSparse(at.shard)
}

// get reads a key at the newest revision. The revision returned is one at which the key was what is returned.
func (s *store) get(key []byte) (*version, uint64) {
	number, tag := s.place(xxhash.Sum64(key))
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
		if v = s.history.before(v); v == nil {
			v = newest // its transaction was committed at this moment
		}
	}
	if v.deleted() {
		return nil, revision
	}
	return v, revision
}
