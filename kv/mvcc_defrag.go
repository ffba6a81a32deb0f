package kv

import "github.com/lockstepdb/lockstep/internal/lib/knobs"

// defragmenter returns memory to the heap after most of the data was deleted. Go's garbage
// collector does not move objects, so the few remaining versions and leaves keep most heap spans in
// use. Copying each into an allocation of its own would not help, because the allocator first fills
// the holes in those same spans. Instead, one pass over the B-tree packs them into shared blocks.
//
// A block can only be freed as a unit. Therefore a store is packed only after it has shrunk to a
// fraction of its peak, and packed versions are packed again once some of them have been replaced.
type defragmenter struct {
	peak int64 // the store's largest size since the last full pass
	// packed is the size of the versions that the last defragmentation pass copied into shared
	// blocks, and garbage is the part of it that was replaced since. Both count keys and values
	// plus ItemOverheadBytes for each version.
	packed, garbage int64
	lowest          int64 // the store's smallest size since a pass became due
	stableCalls     int   // Maintain calls since the size last fell

	// active is true while a pass is in progress.
	active  bool
	all     bool     // the pass packs all versions, not only those packed before
	nextKey string   // the pass continues at this key's leaf
	words   []uint64 // unused part of the current block of versions
	leaves  []leaf   // unused part of the current block of leaves
}

const (
	defragShrinkFactor  = 3       // a full pass is due at a third of the peak size
	defragGarbageFactor = 4       // repacking is due when a quarter of the packed bytes is garbage
	defragGainBytesMin  = 4 << 20 // the least gain that justifies a pass
	// defragStableCalls is the number of Maintain calls for which the store must not have shrunk
	// before defragmentation starts. Data that is about to be deleted is not worth copying.
	defragStableCalls = 32

	packBlockBytes  = 32 << 10 // size of a shared block, which fills one Go heap span
	packBlockLeaves = 42
	// packVersionBytesMax is the largest key plus value that defragmentation copies into a shared
	// block. A larger version shares its Go heap span with few others anyway.
	packVersionBytesMax = 4096
)

// beginIfDue starts a defragmentation pass if one is due for a store of size bytes, and reports
// whether it did.
func (d *defragmenter) beginIfDue(size int64, k *knobs.Set) bool {
	gainMin := int64(k.DefragGainBytes.Or(defragGainBytesMin))
	shrunk := size <= d.peak/int64(k.DefragShrinkFactor.Or(defragShrinkFactor)) && d.peak-size >= gainMin
	if !shrunk && d.garbage < max(d.packed/defragGarbageFactor, gainMin) || size < d.lowest {
		d.lowest, d.stableCalls = size, 0
		return false
	}
	if d.stableCalls++; d.stableCalls < k.DefragStableCalls.Or(defragStableCalls) {
		return false
	}
	*d = defragmenter{active: true, all: shrunk, peak: d.peak}
	if shrunk {
		d.peak = size
	}
	return true
}

// size returns the bytes of live data plus history.
func (s *store) size() int64 { return s.dataBytes + int64(s.retainedBytes) }

// defragment continues a defragmentation pass, or starts one if that is due. It visits about as
// many keys as the parameter steps says, and copies their versions into shared blocks of memory. It
// reports whether the pass has more to do. It must not be called during a snapshot, which would
// keep the originals alive.
func (s *store) defragment(steps int) (more bool) {
	d := &s.defrag
	// The B-tree has no leaf yet if all keys were deleted during the load that created them.
	if s.btree.root == (child{}) || !d.active && !d.beginIfDue(s.size(), &s.knobs) {
		return false
	}
	for d.active && steps > 0 {
		l := s.defragLeaf()
		steps -= 1 + int(l.n)
		for _, number := range l.cellIDs[:l.n] {
			cell := s.cells.at(number)
			v := cell.Load()
			// Skip versions above the compaction floor. The history points to them, so a copy would
			// free nothing.
			if (d.all || v.packed()) && !v.deleted() && v.modRevision <= s.compacted() &&
				len(v.data()) <= packVersionBytesMax {
				cell.Store(d.copy(v))
			}
		}
	}
	if !d.active {
		d.words, d.leaves = nil, nil
	}
	return d.active
}

// defragLeaf moves the next B-tree leaf of the defragmentation pass into a shared block, and
// returns it. After the last leaf it ends the pass.
func (s *store) defragLeaf() *leaf {
	d, tree := &s.defrag, &s.btree
	if len(d.leaves) == 0 {
		d.leaves = make([]leaf, packBlockLeaves)
	}
	moved := &d.leaves[0]
	d.leaves = d.leaves[1:]
	tree.mu.Lock()
	defer tree.mu.Unlock()
	var f fences
	c, key := &tree.root, []byte(d.nextKey)
	for c.branch != nil {
		tree.copyOnWrite(c)
		c = &c.branch.children[c.branch.search(key, &f)]
	}
	*moved = *c.leaf
	moved.generation, c.leaf = tree.generation, moved
	d.nextKey, d.active = f.upper, f.bounded
	return moved
}

func (d *defragmenter) copy(v *version) *version {
	if v.shared() {
		v = newVersion(v.header(), v.key(), v.value())
	}
	length := len(v.words())
	if len(d.words) < length {
		d.words = make([]uint64, packBlockBytes/8)
	}
	copied := v.packInto(d.words[:length])
	d.words = d.words[length:]
	d.packed += v.dataBytes()
	return copied
}
