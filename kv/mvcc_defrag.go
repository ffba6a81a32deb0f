package kv

// defragmenter gives memory back after most of the data was deleted. Go's collector moves nothing, so the few versions and leaves that are left keep most
// spans of the heap in use. Copying each into an allocation of its own does not help: the allocator fills the holes of those same spans first. So one
// pass over the index copies them into shared blocks.
//
// A block is freed only as a whole. Therefore only a store that has shrunk to a fraction is packed, and what is packed is packed again when a part of it
// has been replaced.
type defragmenter struct {
	peak            int64 // the store's largest size since all of it was packed
	packed, garbage int64 // what the last pass packed, and how much of it is garbage; counted as DataBytes does
	lowest          int64 // size since a pass became due
	stableCalls     int   // calls of Maintain since the size was lowest

	active  bool
	all     bool     // not only what is packed already
	nextKey string   // the next leaf is that of this key
	words   []uint64 // what is left of the current block
	leaves  []leaf   // likewise
}

const (
	defragShrinkFactor  = 3       // the store is packed at a third of its peak
	defragGarbageFactor = 4       // and again when a quarter of what was packed is garbage,
	defragGainBytesMin  = 4 << 20 // if at least so much is to be gained
	defragStableCalls   = 32      // and it has stopped shrinking: what is about to be deleted is not worth copying

	packBlockBytes  = 32 << 10 // a span of its own
	packBlockLeaves = 42
	// packVersionBytesMax bounds key and value of what is packed. Larger versions share a span with few others.
	packVersionBytesMax = 4096
)

// beginIfDue begins a pass if it is time for one.
func (p *defragmenter) beginIfDue(size int64) bool {
	shrunk := size <= p.peak/defragShrinkFactor && p.peak-size >= defragGainBytesMin
	if !shrunk && p.garbage < max(p.packed/defragGarbageFactor, defragGainBytesMin) || size < p.lowest {
		p.lowest, p.stableCalls = size, 0
		return false
	}
	if p.stableCalls++; p.stableCalls < defragStableCalls {
		return false
	}
	*p = defragmenter{active: true, all: shrunk, peak: p.peak}
	if shrunk {
		p.peak = size
	}
	return true
}

// size is what the store holds, history included.
func (s *store) size() int64 { return s.dataBytes + int64(s.retainedBytes) }

// defragment copies about so many keys, if a pass is due. Not while a snapshot is read, which would keep the originals.
func (s *store) defragment(steps int) (more bool) {
	p := &s.defrag
	if !p.active && !p.beginIfDue(s.size()) {
		return false
	}
	for p.active && steps > 0 {
		l := s.defragLeaf()
		steps -= 1 + int(l.n)
		for _, number := range l.cellIDs[:l.n] {
			cell := s.cells.at(number)
			v := cell.Load()
			// The history refers to versions above the floor: a copy would free nothing.
			if (p.all || v.packed()) && !v.deleted() && v.modRevision <= s.compacted() && len(v.data()) <= packVersionBytesMax {
				cell.Store(p.copy(v))
			}
		}
	}
	if !p.active {
		p.words, p.leaves = nil, nil
	}
	return p.active
}

// defragLeaf moves the next leaf into a block and returns it. The last one ends the pass.
func (s *store) defragLeaf() *leaf {
	p, o := &s.defrag, &s.btree
	if len(p.leaves) == 0 {
		p.leaves = make([]leaf, packBlockLeaves)
	}
	moved := &p.leaves[0]
	p.leaves = p.leaves[1:]
	o.mu.Lock()
	defer o.mu.Unlock()
	var f fences
	c, key := &o.root, []byte(p.nextKey)
	for c.branch != nil {
		o.copyOnWrite(c)
		c = &c.branch.children[c.branch.search(key, &f)]
	}
	*moved = *c.leaf
	moved.generation, c.leaf = o.generation, moved
	p.nextKey, p.active = f.upper, f.bounded
	return moved
}

func (p *defragmenter) copy(v *version) *version {
	if v.shared() {
		v = newVersion(v.header(), v.key(), v.value())
	}
	length := len(v.words())
	if len(p.words) < length {
		p.words = make([]uint64, packBlockBytes/8)
	}
	copied := v.packInto(p.words[:length])
	p.words = p.words[length:]
	p.packed += v.dataBytes()
	return copied
}
