package kv

import (
	"math"
	"math/bits"
	"slices"
)

// view is an immutable snapshot of the B-tree. While it is open, its cells are not reused for other
// keys.
type view struct {
	pages          cellPages
	root           child
	generation     uint64
	revision       uint64          // the store's revision when the view was opened
	historyEnd     uint64          // number of the first write that the view does not reflect
	pinnedRevision uint64          // the versions of this and later revisions are retained
	deferred       *deferredDelete // the store's when the view was opened, or nil
}

// pinNothing is passed to openView instead of a revision, if the history need not keep compacted
// versions for that view.
const pinNothing = math.MaxUint64

// openView returns a view of the B-tree for reading at a revision, or at the newest one if revision
// is 0. Until closeView, the history keeps the versions that the read needs even if they are
// compacted, up to retainedBytesMax. With the revision pinNothing it keeps none.
func (s *store) openView(revision uint64) *view {
	s.completeIndex()
	tree := &s.btree
	tree.mu.Lock()
	defer tree.mu.Unlock()
	v := &view{
		pages: s.cells.load(), root: tree.root, generation: tree.generation, historyEnd: tree.historyEnd,
		pinnedRevision: revision,
	}
	if revision == 0 {
		v.pinnedRevision = s.revision.Load()
	}
	// Publish the pinned revision before loading the store's revision, so that the writer sees the
	// pin when it replaces a version that this view needs.
	if v.pinnedRevision < s.pinnedRevision.Load() {
		s.pinnedRevision.Store(v.pinnedRevision)
	}
	v.revision = s.revision.Load()
	v.deferred = s.deferred.Load()
	tree.generation++
	tree.views = append(tree.views, v)
	return v
}

func (s *store) closeView(v *view) {
	tree := &s.btree
	tree.mu.Lock()
	defer tree.mu.Unlock()
	at := slices.Index(tree.views, v)
	tree.views = slices.Delete(tree.views, at, at+1)
	needed := uint64(pinNothing)
	for _, other := range tree.views {
		needed = min(needed, other.pinnedRevision)
	}
	s.pinnedRevision.Store(needed)
}

// oldestView returns the generation of the oldest open view, or math.MaxUint64 if there is none.
func (t *btree) oldestView() uint64 {
	if len(t.views) == 0 {
		return math.MaxUint64
	}
	return t.views[0].generation
}

// count returns the number of live keys in a span, which must not be empty.
func (v *view) count(keys *keySpan, m *meter) uint64 {
	count := v.root.keys
	if keys.end != nil {
		count = v.rank(keys.end, m)
	}
	return uint64(count - v.rank(keys.from, m))
}

// rank returns the number of live keys that sort before key, and charges the search to m.
func (v *view) rank(key []byte, m *meter) int {
	m.chargeSearch(key)
	below := 0
	c := &v.root
	for c.branch != nil {
		at := c.branch.search(key, new(fences))
		for i := range at {
			below += c.branch.children[i].keys
		}
		c = &c.branch.children[at]
	}
	if c.leaf == nil {
		return below
	}
	at := c.leaf.search(v.pages, key)
	return below + at - bits.OnesCount64(c.leaf.tombstones&(1<<at-1))
}

// iterator visits the keys of a view in either direction. Position it with seek or seekEnd first.
type iterator struct {
	view        *view
	skipDeleted bool // skip the view's tombstones without visiting each
	leaf        *leaf
	at          int // the iterator is between positions at-1 and at of leaf
	height      int
	path        [heightMax]struct {
		branch *branch
		at     int
	}
}

// seek positions the iterator before the first key at or above key.
func (it *iterator) seek(key []byte, m *meter) {
	m.chargeSearch(key)
	it.height = 0
	c := &it.view.root
	for c.branch != nil {
		at := c.branch.search(key, new(fences))
		it.push(c.branch, at)
		c = &c.branch.children[at]
	}
	if it.leaf = c.leaf; it.leaf != nil {
		it.at = it.leaf.search(it.view.pages, key)
	}
}

// seekEnd positions the iterator after the last key.
func (it *iterator) seekEnd() {
	it.height = 0
	it.descend(&it.view.root, true)
}

func (it *iterator) push(b *branch, at int) {
	it.path[it.height].branch, it.path[it.height].at = b, at
	it.height++
}

// descend positions the iterator before the first key of the subtree c or, if last is set, after
// its last key.
func (it *iterator) descend(c *child, last bool) {
	for c.branch != nil {
		at := 0
		if last {
			at = c.branch.n - 1
		}
		it.push(c.branch, at)
		c = &c.branch.children[at]
	}
	it.leaf, it.at = c.leaf, 0
	if last && c.leaf != nil {
		it.at = int(c.leaf.n)
	}
}

// fetch appends the newest versions of the next keys (the previous keys if reverse is set) until
// versions is at its capacity, and loads them into the CPU cache together.
func (it *iterator) fetch(versions []*version, reverse bool, m *meter) []*version {
	for len(versions) < cap(versions) {
		var number uint32
		if reverse {
			number = it.previous()
		} else {
			number = it.next()
		}
		if number == 0 {
			break
		}
		versions = append(versions, it.view.pages.at(number).Load())
	}
	m.visits += uint64(len(versions))
	loadIntoCache(versions)
	return versions
}

// skip passes n keys (backwards if reverse is set) without loading their versions.
func (it *iterator) skip(n uint64, reverse bool) {
	for range n {
		if reverse {
			it.previous()
		} else {
			it.next()
		}
	}
}

// next returns the cell number of the next key, or 0 after the last key.
func (it *iterator) next() uint32 {
	for it.leaf != nil {
		if it.skipDeleted {
			it.at += bits.TrailingZeros64(^(it.leaf.tombstones >> it.at))
		}
		if it.at < int(it.leaf.n) {
			it.at++
			return it.leaf.cellIDs[it.at-1]
		}
		up := it.height - 1
		for ; up >= 0; up-- {
			p := &it.path[up]
			p.at++
			for it.skipDeleted && p.at < p.branch.n && p.branch.children[p.at].keys == 0 {
				p.at++
			}
			if p.at < p.branch.n {
				break
			}
		}
		if it.height = up + 1; up < 0 {
			it.leaf = nil
			return 0
		}
		it.descend(&it.path[up].branch.children[it.path[up].at], false)
	}
	return 0
}

// previous returns the cell number of the previous key, or 0 before the first key.
func (it *iterator) previous() uint32 {
	for it.leaf != nil {
		if it.skipDeleted {
			it.at = bits.Len64(^it.leaf.tombstones & (1<<it.at - 1))
		}
		if it.at > 0 {
			it.at--
			return it.leaf.cellIDs[it.at]
		}
		up := it.height - 1
		for ; up >= 0; up-- {
			p := &it.path[up]
			p.at--
			for it.skipDeleted && p.at >= 0 && p.branch.children[p.at].keys == 0 {
				p.at--
			}
			if p.at >= 0 {
				break
			}
		}
		if it.height = up + 1; up < 0 {
			it.leaf = nil
			return 0
		}
		it.descend(&it.path[up].branch.children[it.path[up].at], true)
	}
	return 0
}
