package kv

import (
	"slices"

	"github.com/cespare/xxhash/v2"
)

// defragmenter returns memory to the heap after data was deleted, or replaced by values of another
// size. Go's garbage collector does not move objects, and keeps each size in spans of its own. So
// the few remaining versions and leaves keep most spans in use. Copying each into an allocation of
// its own would not help, because the allocator first fills the holes in those same spans. Instead,
// a pass over the history and the B-tree packs them into shared blocks.
//
// A block can only be freed as a unit. Therefore a store is packed only after it has shrunk to a
// fraction of its peak, or on request, and packed versions are packed again once some of them have
// been replaced.
//
// A span is freed with its last version, and keys are scattered over the spans. Copying in key
// order would thus need room for most of the store. So a pass has several rounds, each for the
// versions in one part of the address space. Addresses decide only in which round a version is
// copied. No counter depends on them, so the work of Maintain stays deterministic.
type defragmenter struct {
	peak int64 // the store's largest size since the last full pass
	// packedRevision is the store's revision at the end of the last full pass, and the versions up
	// to it count as packed. startRevision is the revision at the start of the last pass.
	packedRevision, startRevision uint64
	// packed is the size of the live versions that the last pass copied into shared blocks, and
	// garbage is the part of it that was replaced since. freed is the size of the other versions
	// that have left a hole since the last full pass. All count keys and values plus
	// ItemOverheadBytes for each version.
	packed, garbage, freed int64
	lowest                 int64 // the store's smallest size since a pass became due
	stableCalls            int   // Maintain calls since the size last fell

	full          bool     // the pass packs all versions, not only those packed before
	round, rounds int      // a pass is in progress while round < rounds
	nextWrite     uint64   // the round continues at this position of the history
	nextKey       string   // and then at this key's leaf
	words         []uint64 // unused part of the current block of versions
	leaves        []leaf   // unused part of the current block of leaves
}

const (
	defragShrinkFactor  = 3       // a full pass is due at a third of the peak size
	defragGarbageFactor = 4       // repacking is due when a quarter of the packed bytes is garbage
	defragGainBytesMin  = 4 << 20 // the least gain that justifies a pass
	// defragStableCalls is the number of Maintain calls for which the store must not have shrunk
	// before defragmentation starts. Data that is about to be deleted is not worth copying.
	defragStableCalls = 32
	defragStepBytes   = 4 << 10 // copying this much counts as a further step

	// A full pass has one round for each defragRoundBytes of the store, up to defragRoundsMax. The
	// address space is assigned to the rounds in stripes; see version.stripe.
	defragRoundBytes = 8 << 20
	defragRoundsMax  = 16
	// Blocks are in key order, so repacking needs room only for its copies of the history.
	repackRoundsMax = 4

	packBlockBytes    = 32 << 10 // least size of a shared block, which fills one Go heap span
	packBlockVersions = 16       // a block has room for this many versions like its first
	packBlockLeaves   = 42
	// packVersionBytesMax is the largest key plus value that defragmentation copies into a shared
	// block. A larger version has a Go heap span of its own.
	packVersionBytesMax = 32<<10 - versionHeadBytes
)

// Defragment makes Maintain move the keys and values closer together, if that may free at least
// gainMin bytes. unused is how many bytes the spans of Go's heap waste between their objects. It
// changes no result. Writer only.
func (m *Machine) Defragment(unused, gainMin uint64) {
	d := &m.defrag
	// Holes that the last pass could not close must not cause another.
	holes := min(unused, uint64(d.freed))
	if !m.Defragmenting() && holes+uint64(d.garbage) >= gainMin {
		m.beginDefrag(holes >= gainMin/2)
	}
}

// Defragmenting reports whether Maintain has keys and values left to move. Writer only.
func (m *Machine) Defragmenting() bool { return m.defrag.active() }

func (d *defragmenter) active() bool { return d.round < d.rounds }

// beginDefragIfDue starts a pass if the store has shrunk, or its blocks hold much garbage.
func (s *store) beginDefragIfDue() {
	d, k, size := &s.defrag, &s.knobs, s.size()
	gainMin := int64(k.DefragGainBytes.Or(defragGainBytesMin))
	shrunk := size <= d.peak/int64(k.DefragShrinkFactor.Or(defragShrinkFactor)) && d.peak-size >= gainMin
	if !shrunk && d.garbage < max(d.packed/defragGarbageFactor, gainMin) || size < d.lowest {
		d.lowest, d.stableCalls = size, 0
		return
	}
	d.stableCalls++
	if d.stableCalls >= k.DefragStableCalls.Or(defragStableCalls) {
		s.beginDefrag(shrunk)
	}
}

// beginDefrag starts a pass. Unless that is full, it moves only what was packed before.
func (s *store) beginDefrag(full bool) {
	// The B-tree has no leaf yet if all keys were deleted during the load that created them.
	if s.btree.root == (child{}) {
		return
	}
	d := &s.defrag
	*d = defragmenter{
		peak: d.peak, freed: d.freed, packedRevision: d.packedRevision, startRevision: s.revision.Load(),
		rounds: repackRoundsMax,
	}
	if full {
		d.full, d.peak, d.freed = true, s.size(), 0
		d.rounds = defragRoundsMax
	}
	d.rounds = min(d.rounds, int(1+s.size()/defragRoundBytes))
}

// countTrimmed records that the history has dropped the version was, which now had replaced.
func (d *defragmenter) countTrimmed(now, was *version) {
	switch {
	case !was.packable():
	case was.modRevision > d.packedRevision:
		d.freed += was.dataBytes()
	case now.modRevision > d.startRevision: // the history's own blocks are freed in order
		d.garbage += was.dataBytes()
	}
}

func (v *version) packable() bool {
	return !v.deleted() && v.keyBytes()+v.valueBytes() <= packVersionBytesMax
}

// size returns the bytes of live data plus history.
func (s *store) size() int64 { return s.dataBytes + int64(s.retainedBytes) }

// defragment continues a pass, or starts one if that is due. It does about the given
// number of steps, and one for each write since the last call. It reports whether the pass has more
// to do. It must not be called during a snapshot, which would keep the originals alive.
func (s *store) defragment(steps, written int) (more bool) {
	d := &s.defrag
	if !d.active() {
		s.beginDefragIfDue()
	}
	if !d.active() {
		return false
	}
	if d.full { // new versions fill the holes of old spans, so they must move too
		d.packedRevision = s.revision.Load()
	}
	averageBytes := int(min(s.dataBytes/max(s.keys, 1), packVersionBytesMax))
	steps = max(1, steps/(1+averageBytes/defragStepBytes))
	if d.round > 0 { // it reads only the address of most versions
		steps *= 1 + d.rounds/4
	}
	steps += min(written, catchUpKeysMax)
	for d.active() && steps > 0 {
		// The history comes first, also in the middle of a round: one replaced version that stayed
		// behind would keep its span or block.
		d.nextWrite = max(d.nextWrite, s.history.begin)
		if d.nextWrite < s.history.end {
			s.defragWrite(s.history.at(d.nextWrite))
			d.nextWrite++
			steps--
		} else {
			steps -= 1 + s.defragKeys()
		}
	}
	if !d.active() {
		d.words, d.leaves = nil, nil
	}
	return d.active()
}

// mustMove reports whether the current round copies v.
func (d *defragmenter) mustMove(v *version) bool {
	if int(v.stripe()%uint64(d.rounds)) != d.round || !v.packable() {
		return false
	}
	return v.packed() || d.full && v.modRevision <= d.packedRevision
}

// moveVersion returns the copy of v, or nil if it stays. It updates the write that created v; the
// caller updates the one other pointer to it, in a cell or in the write that replaced it.
func (s *store) moveVersion(v *version) *version {
	if !s.defrag.mustMove(v) {
		return nil
	}
	h := &s.history
	creator := h.at(h.begin + uint64(v.number()-uint32(h.begin)))
	if creator == nil || creator.current.Load() == nil || creator.current.Load().modRevision != v.modRevision {
		return s.defrag.copy(v)
	}
	if v.shared() { // its value moves with the version that it replaced
		return nil
	}
	moved := s.defrag.copy(v)
	creator.current.CompareAndSwap(v, moved)
	return moved
}

// defragWrite moves the version that a write has replaced.
func (s *store) defragWrite(w *historyEntry) {
	now, moved := w.current.Load(), s.moveVersion(w.replaced.Load())
	if moved == nil {
		return
	}
	w.replaced.Store(moved)
	if !now.shared() {
		return
	}
	relinked := moved.share(now.header())
	w.current.Store(relinked)
	shard, tag := s.locate(xxhash.Sum64(now.key())) // store.find would count as work
	if number, newest := s.shards[shard].table.find(&s.cells, tag, now.key()); newest == now {
		s.cells.at(number).Store(relinked)
	}
}

// defragKeys moves the versions of the next leaf, and returns the number of its keys. After the
// last leaf it ends the round.
func (s *store) defragKeys() int {
	d := &s.defrag
	l, f := s.defragLeaf()
	for _, number := range l.cellIDs[:l.n] {
		cell := s.cells.at(number)
		v := cell.Load()
		if d.round == 0 && v.packable() && v.modRevision <= d.packedRevision {
			d.packed += v.dataBytes()
		}
		if moved := s.moveVersion(v); moved != nil {
			cell.Store(moved)
		}
	}
	d.nextKey = f.upper
	if !f.bounded {
		d.round++
		d.nextKey, d.nextWrite = "", 0
	}
	return int(l.n)
}

// defragLeaf returns the next B-tree leaf of the round. The first round moves it into a shared
// block, since a leaf keeps a span that it shares with values of its size.
func (s *store) defragLeaf() (_ *leaf, f fences) {
	d, tree := &s.defrag, &s.btree
	tree.mu.Lock()
	defer tree.mu.Unlock()
	c, key := &tree.root, []byte(d.nextKey)
	for c.branch != nil {
		tree.copyOnWrite(c)
		c = &c.branch.children[c.branch.search(key, &f)]
	}
	if d.round > 0 {
		return c.leaf, f
	}
	if len(d.leaves) == 0 {
		d.leaves = make([]leaf, packBlockLeaves)
	}
	moved := &d.leaves[0]
	d.leaves = d.leaves[1:]
	*moved = *c.leaf
	moved.generation, c.leaf = tree.generation, moved
	return moved, f
}

func (d *defragmenter) copy(v *version) *version {
	if v.shared() {
		v = newVersion(v.header(), v.key(), v.value())
	}
	length := len(v.words())
	if len(d.words) < length {
		block := slices.Grow([]uint64(nil), max(packBlockBytes/8, packBlockVersions*length))
		d.words = block[:cap(block)] // with what the allocator has rounded up
	}
	copied := v.packInto(d.words[:length])
	d.words = d.words[length:]
	return copied
}
