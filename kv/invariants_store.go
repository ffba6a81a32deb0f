package kv

import (
	"bytes"

	"github.com/cespare/xxhash/v2"

	"github.com/lockstepdb/lockstep/internal/lib/invariant"
)

// treeTotals is what assertNode has found so far.
type treeTotals struct {
	cells, live, leased int
	dataBytes           int64
	lastKey             []byte
}

// assertStore compares the indexes and counters of a store that has no uncommitted writes.
func (s *store) assertStore() {
	var tree treeTotals
	s.assertNode(&s.btree.root, fences{}, &tree)
	invariant.Equal(s.keys, int64(tree.live), "the keys are the live ones of the B-tree")
	invariant.Equal(s.dataBytes, tree.dataBytes, "the data bytes are those of the live keys")
	hashed, queued, free := 0, 0, 0
	for i := range s.shards {
		shard := &s.shards[i]
		shard.table.assertInvariants()
		invariant.Assert(shard.table.count <= shard.peak, "shard %d is within its peak of %d keys", i, shard.peak)
		hashed += shard.table.count
		queued += int(bit(shard.queued))
	}
	invariant.Equal(hashed, tree.cells, "the hash table has the cells of the B-tree")
	invariant.Equal(len(s.sparseShards), queued, "each shard that waits for a rebuild is queued once")
	for i, b := range s.cells.free.blocks {
		free += b.to - b.from
		invariant.Assert(i >= s.cells.free.cleaned || b.cleaned == b.to, "free block %d was cleared completely", i)
		for _, number := range b.numbers[b.from:b.cleaned] {
			invariant.Assert(s.cells.at(number).Load() == nil, "the cleared cell %d holds no version", number)
		}
	}
	invariant.Equal(tree.cells+free, int(max(s.cells.next, 1))-1, "each cell is used or free")
	s.assertHistory()
	s.leases.assertInvariants(tree.leased)
}

func (t *hashTable) assertInvariants() {
	used := 0
	for _, bucket := range t.index {
		used += int(bit(bucket != 0))
	}
	invariant.Equal(t.count, used, "a hash table counts its used buckets")
	invariant.Assert(4*used <= 3*len(t.index), "%d keys fill at most 3/4 of %d buckets", used, len(t.index))
}

// assertNode checks the subtree c, whose keys are within f, and adds it to the totals.
func (s *store) assertNode(c *child, f fences, totals *treeTotals) {
	before := totals.live
	if c.leaf != nil {
		s.assertLeaf(c.leaf, f, totals)
	} else if b := c.branch; b != nil {
		invariant.Assert(int(b.prefixLen) <= f.commonPrefixLen(), "a branch's keys share %d bytes", b.prefixLen)
		for i := range b.n {
			inner := f
			if i > 0 {
				inner.lower = b.separators[i]
				invariant.Equal(b.abbrevs[i], abbreviate([]byte(inner.lower), b.prefixLen), "a separator is abbreviated")
			}
			if i+1 < b.n {
				inner.upper, inner.bounded = b.separators[i+1], true
			}
			s.assertNode(&b.children[i], inner, totals)
		}
		invariant.Assert(b.n == branchChildren || b.children[b.n] == child{}, "a branch holds only %d children", b.n)
	}
	invariant.Equal(c.keys, totals.live-before, "a node counts the live keys below it")
}

func (s *store) assertLeaf(l *leaf, f fences, totals *treeTotals) {
	invariant.Assert(int(l.prefixLen) <= f.commonPrefixLen(), "a leaf's keys share %d bytes", l.prefixLen)
	invariant.Equal(l.tombstones>>l.n, 0, "a leaf marks only its keys as deleted")
	totals.cells += int(l.n)
	for i, number := range l.cellIDs[:l.n] {
		v, h := s.cells.at(number).Load(), &s.history
		key := v.key()
		within := string(key) >= f.lower && (!f.bounded || string(key) < f.upper)
		invariant.Assert(within, "key %q is between the fences %q and %q", key, f.lower, f.upper)
		invariant.Assert(bytes.Compare(totals.lastKey, key) < 0, "key %q sorts after %q", key, totals.lastKey)
		totals.lastKey = key
		invariant.Equal(l.abbrevs[i], abbreviate(key, l.prefixLen), "a key is abbreviated")
		shard, tag := s.locate(xxhash.Sum64(key))
		hashed, _ := s.shards[shard].table.find(&s.cells, tag, key)
		invariant.Equal(hashed, number, "both indexes give a key the same cell")
		live := !v.deleted() && !s.deferred.Load().hides(v, s.revision.Load())
		invariant.Assert(live == (l.tombstones>>i&1 == 0), "the leaf knows if key %q is live (%t)", key, live)
		// A tombstone is purged with its write, and defragmentation leaves no second copy.
		uncompacted := live && v.modRevision > s.compacted()
		if v.deleted() || uncompacted {
			w := h.at(h.begin + uint64(v.number()-uint32(h.begin)))
			invariant.Assert(w != nil && w.current.Load() == v, "the history has key %q at %d", key, v.modRevision)
		}
		if live {
			totals.live++
			totals.leased += int(bit(v.lease() != 0))
			totals.dataBytes += v.dataBytes()
		}
	}
}

func (s *store) assertHistory() {
	var retained, shared, put, encoded, segmented uint64
	h := &s.history
	for number := h.begin; number < h.end; number++ {
		w := h.at(number)
		now, was := w.current.Load(), w.replaced.Load()
		invariant.Assert(!was.deleted() || !was.shared(), "the tombstone before write %d holds no value", number)
		retained += was.historyBytes()
		shared += now.reusedBytes()
		put += now.putBytes()
		encoded += encodedBytes(now, was)
	}
	invariant.Equal([...]uint64{s.retainedBytes, s.sharedBytes, s.putBytes, s.encodedBytes},
		[...]uint64{retained, shared, put, encoded}, "the retained, shared, put and encoded bytes are the history's")
	if w := h.at(h.begin - 1); w != nil && s.snapshot == nil {
		invariant.Assert(w.current.Load() == nil && w.replaced.Load() == nil, "trimmed write %d is freed", h.begin-1)
	}
	for _, segment := range s.segments {
		segmented += segment.bytes
	}
	invariant.Equal(s.historyBytes, segmented, "the history's bytes are those of its segments")
}

// assertInvariants checks the leases of a store in which leasedKeys live keys have a lease.
func (l *leaseTable) assertInvariants(leasedKeys int) {
	invariant.Equal(len(l.heap), len(l.slots), "the heap has each lease")
	invariant.Equal(len(l.slots)+len(l.free), len(l.records), "each slot of the lease table is used or free")
	attached := 0
	for at, e := range l.heap {
		r := &l.records[e.slot]
		invariant.Assert(r.id == e.id && l.slots[e.id] == e.slot, "lease %d is in slot %d", e.id, e.slot)
		invariant.Equal(int(l.heapIndex[e.slot]), at, "a lease knows its position in the heap")
		invariant.Assert(e.millis <= r.expiryMillis, "the heap (%d) delays no expiry (%d)", e.millis, r.expiryMillis)
		invariant.Assert(!l.less(e, l.heap[max(at-1, 0)/heapArity]), "heap entry %d is not before its parent", at)
		attached += l.keys[e.slot].count
	}
	invariant.Equal(attached, leasedKeys, "the leases list the keys that have one")
}
