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
	revision       uint64 // the store's revision when the view was opened
	historyEnd     uint64 // number of the first write that the view does not reflect
	pinnedRevision uint64 // the versions of this and later revisions are retained
}

// pinNothing is the pinned revision of a view that needs nothing from the history.
const pinNothing = math.MaxUint64

// openView returns a view for reading at a revision, or at the newest one if revision is 0. Until
// closeView, the history keeps the versions that the read needs, up to retainedBytesMax.
func (s *store) openView(revision uint64) *view {
	o := &s.btree
	o.mu.Lock()
	defer o.mu.Unlock()
	v := &view{pages: s.cells.load(), root: o.root, generation: o.generation, historyEnd: o.historyEnd, pinnedRevision: revision}
	if revision == 0 {
		v.pinnedRevision = s.revision.Load()
	}
	// Publish the pin before loading the revision, so that the writer sees the pin when it replaces
	// a version of that revision.
	if v.pinnedRevision < s.pinnedRevision.Load() {
		s.pinnedRevision.Store(v.pinnedRevision)
	}
	v.revision = s.revision.Load()
	o.generation++
	o.views = append(o.views, v)
	return v
}

func (s *store) closeView(v *view) {
	o := &s.btree
	o.mu.Lock()
	defer o.mu.Unlock()
	at := slices.Index(o.views, v)
	o.views = slices.Delete(o.views, at, at+1)
	needed := uint64(pinNothing)
	for _, other := range o.views {
		needed = min(needed, other.pinnedRevision)
	}
	s.pinnedRevision.Store(needed)
}

// oldestView returns the generation of the oldest open view, or math.MaxUint64 if there is none.
func (o *btree) oldestView() uint64 {
	if len(o.views) == 0 {
		return math.MaxUint64
	}
	return o.views[0].generation
}

// count returns the number of live keys in a span, which must not be empty.
func (v *view) count(keys *keySpan, m *meter) uint64 {
	count := v.root.keys
	if keys.end != nil {
		count = v.rank(keys.end, m)
	}
	return uint64(count - v.rank(keys.from, m))
}

// rank returns the number of live keys below key.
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
func (w *iterator) seek(key []byte, m *meter) {
	m.chargeSearch(key)
	w.height = 0
	c := &w.view.root
	for c.branch != nil {
		at := c.branch.search(key, new(fences))
		w.push(c.branch, at)
		c = &c.branch.children[at]
	}
	if w.leaf = c.leaf; w.leaf != nil {
		w.at = w.leaf.search(w.view.pages, key)
	}
}

// seekEnd positions the iterator after the last key.
func (w *iterator) seekEnd() {
	w.height = 0
	w.descend(&w.view.root, true)
}

func (w *iterator) push(b *branch, at int) {
	w.path[w.height].branch, w.path[w.height].at = b, at
	w.height++
}

// descend positions the iterator before the first key of a subtree, or after its last key.
func (w *iterator) descend(c *child, last bool) {
	for c.branch != nil {
		at := 0
		if last {
			at = c.branch.n - 1
		}
		w.push(c.branch, at)
		c = &c.branch.children[at]
	}
	w.leaf, w.at = c.leaf, 0
	if last && c.leaf != nil {
		w.at = int(c.leaf.n)
	}
}

// fetch appends the newest versions of the next keys, up to the capacity of the slice, and loads
// them into the CPU cache together.
func (w *iterator) fetch(versions []*version, reverse bool) []*version {
	for len(versions) < cap(versions) {
		var number uint32
		if reverse {
			number = w.previous()
		} else {
			number = w.next()
		}
		if number == 0 {
			break
		}
		versions = append(versions, w.view.pages.at(number).Load())
	}
	loadIntoCache(versions)
	return versions
}

// next returns the cell number of the next key, or 0 after the last key.
func (w *iterator) next() uint32 {
	for w.leaf != nil {
		if w.skipDeleted {
			w.at += bits.TrailingZeros64(^(w.leaf.tombstones >> w.at))
		}
		if w.at < int(w.leaf.n) {
			w.at++
			return w.leaf.cellIDs[w.at-1]
		}
		up := w.height - 1
		for ; up >= 0; up-- {
			p := &w.path[up]
			p.at++
			for w.skipDeleted && p.at < p.branch.n && p.branch.children[p.at].keys == 0 {
				p.at++
			}
			if p.at < p.branch.n {
				break
			}
		}
		if w.height = up + 1; up < 0 {
			w.leaf = nil
			return 0
		}
		w.descend(&w.path[up].branch.children[w.path[up].at], false)
	}
	return 0
}

// previous returns the cell number of the previous key, or 0 before the first key.
func (w *iterator) previous() uint32 {
	for w.leaf != nil {
		if w.skipDeleted {
			w.at = bits.Len64(^w.leaf.tombstones & (1<<w.at - 1))
		}
		if w.at > 0 {
			w.at--
			return w.leaf.cellIDs[w.at]
		}
		up := w.height - 1
		for ; up >= 0; up-- {
			p := &w.path[up]
			p.at--
			for w.skipDeleted && p.at >= 0 && p.branch.children[p.at].keys == 0 {
				p.at--
			}
			if p.at >= 0 {
				break
			}
		}
		if w.height = up + 1; up < 0 {
			w.leaf = nil
			return 0
		}
		w.descend(&w.path[up].branch.children[w.path[up].at], true)
	}
	return 0
}
