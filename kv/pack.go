package kv

// packing gives memory back after most of the data was deleted. Go's collector moves nothing, so the few versions and leaves that are left keep most
// spans of the heap in use. Copying each into an allocation of its own does not help: the allocator fills the holes of those same spans first. So one
// pass over the index copies them into shared blocks.
//
// A block is freed only as a whole. Therefore only a store that has shrunk to a fraction is packed, and what is packed is packed again when a part of it
// has been replaced.
type packing struct {
	peak         int64 // the store's largest size since all of it was packed
	packed, lost int64 // what the last pass packed, and how much of it is garbage; counted as DataBytes does
	lowest       int64 // size since a pass became due
	calm         int   // calls of Maintain since the size was lowest

	active bool
	all    bool     // not only what is packed already
	from   string   // the next leaf is that of this key
	words  []uint64 // what is left of the current block
	leaves []leaf   // likewise
}

const (
	packShrink       = 3       // the store is packed at a third of its peak
	packLoss         = 4       // and again when a quarter of what was packed is garbage,
	packGainBytesMin = 4 << 20 // if at least so much is to be gained
	packCalmCalls    = 32      // and it has stopped shrinking: what is about to be deleted is not worth copying

	packBlockBytes  = 32 << 10 // a span of its own
	packBlockLeaves = 42
	// packVersionBytesMax bounds key and value of what is packed. Larger versions share a span with few others.
	packVersionBytesMax = 4096
)

// due begins a pass if it is time for one.
func (p *packing) due(size int64) bool {
	shrunk := size <= p.peak/packShrink && p.peak-size >= packGainBytesMin
	if !shrunk && p.lost < max(p.packed/packLoss, packGainBytesMin) || size < p.lowest {
		p.lowest, p.calm = size, 0
		return false
	}
	if p.calm++; p.calm < packCalmCalls {
		return false
	}
	*p = packing{active: true, all: shrunk, peak: p.peak}
	if shrunk {
		p.peak = size
	}
	return true
}

// size is what the store holds, history included.
func (s *store) size() int64 { return s.dataBytes + int64(s.retained) }

// pack copies about so many keys, if a pass is due. Not while a snapshot is read, which would keep the originals.
func (s *store) pack(steps int) (more bool) {
	p := &s.packing
	if !p.active && !p.due(s.size()) {
		return false
	}
	for p.active && steps > 0 {
		l := s.packLeaf()
		steps -= 1 + int(l.n)
		for _, number := range l.numbers[:l.n] {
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

// packLeaf moves the next leaf into a block and returns it. The last one ends the pass.
func (s *store) packLeaf() *leaf {
	p, o := &s.packing, &s.order
	if len(p.leaves) == 0 {
		p.leaves = make([]leaf, packBlockLeaves)
	}
	moved := &p.leaves[0]
	p.leaves = p.leaves[1:]
	o.mu.Lock()
	defer o.mu.Unlock()
	var f fences
	c, key := &o.root, []byte(p.from)
	for c.branch != nil {
		o.own(c)
		c = &c.branch.children[c.branch.search(key, &f)]
	}
	*moved = *c.leaf
	moved.generation, c.leaf = o.generation, moved
	p.from, p.active = f.upper, f.bounded
	return moved
}

func (p *packing) copy(v *version) *version {
	if v.shared() {
		v = newVersion(v.head(), v.key(), v.value())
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
