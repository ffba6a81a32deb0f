package kv

import (
	"bytes"
	"encoding/binary"
	"math"
	"math/bits"
	"sync"

	"github.com/lockstepdb/lockstep/internal/lib/knobs"
)

// btree is the ordered index: a copy-on-write B+ tree of cell numbers, sorted by key. It changes
// only when a key is created or deleted.
//
// A leaf stores no keys. For each key it holds the cell number and an abbreviation: the eight bytes
// that follow the leaf's common prefix. The abbreviations decide nearly every comparison, so a
// search reads few keys, and the garbage collector need not scan leaves.
//
// A reader opens a view, which is the tree at that moment. From then on the writer copies a node
// before it first modifies it, so that neither waits for the other.
type btree struct {
	cells                    *cellPool
	leafKeys, branchChildren knobs.Knob

	// mu is held by the writer for each change, and by readers only to open or close a view.
	mu         sync.Mutex
	root       child
	generation uint64 // stamped on new nodes; opening a view increments it
	// views lists the open views, the oldest first.
	views      []*view
	historyEnd uint64 // history.end after the last write that changed the tree
}

const (
	leafKeys       = 62 // a leaf takes 768 bytes, a size class of Go's allocator
	branchChildren = 64
	// heightMax bounds the B-tree's height. It is never reached, because that would take more keys
	// than there are cell numbers.
	heightMax = 12
)

// leaf is a leaf node of the B-tree, with n keys.
type leaf struct {
	generation uint64
	tombstones uint64 // a bit for each deleted key that is still in the history
	// prefixLen is the length of a prefix that all keys of the leaf share, because the separators
	// on both sides of the leaf do.
	n, prefixLen uint16
	// abbrevs holds, for each key, the eight bytes after the leaf's common prefix; see abbreviate.
	abbrevs [leafKeys]uint64
	cellIDs [leafKeys]uint32
}

// branch is an inner node of the B-tree, with n children.
type branch struct {
	generation uint64
	n          int
	// As in a leaf, abbrevs holds the eight bytes of each separator after the prefix that the
	// branch's keys share. Reading a separator itself would cost two cache misses in a large tree.
	prefixLen uint16
	abbrevs   [branchChildren]uint64
	// Invariant: all keys of children[i-1] < separators[i] <= all keys of children[i].
	separators [branchChildren]string
	children   [branchChildren]child
}

// child points to either a leaf or a branch. keys counts the live keys below it, without
// tombstones.
type child struct {
	leaf   *leaf
	branch *branch
	keys   int
}

// fences are the separators on both sides of a node. All present and future keys of the node are at
// or above lower and, if bounded is set, below upper.
type fences struct {
	lower, upper string
	bounded      bool
}

// commonPrefixLen returns the length of the prefix that all keys between the fences share.
func (f *fences) commonPrefixLen() int {
	if !f.bounded {
		return 0
	}
	return min(commonPrefix(f.lower, f.upper), math.MaxUint16)
}

func commonPrefix[A, B string | []byte](a A, b B) int {
	n := min(len(a), len(b))
	for i := range n {
		if a[i] != b[i] {
			return i
		}
	}
	return n
}

// abbreviate skips the given number of bytes of key, and returns the next eight as a big-endian
// number, padded with zeros. For keys that agree in the skipped bytes, unequal results compare like
// the keys.
func abbreviate(key []byte, skip uint16) uint64 {
	if len(key) >= int(skip)+8 {
		return binary.BigEndian.Uint64(key[skip:])
	}
	var buffer [8]byte
	if len(key) > int(skip) {
		copy(buffer[:], key[skip:])
	}
	return binary.BigEndian.Uint64(buffer[:])
}

// search returns the position of the first key at or above key.
func (l *leaf) search(p cellPages, key []byte) int {
	head := abbreviate(key, l.prefixLen)
	low, high := 0, int(l.n)
	for low < high {
		middle := int(uint(low+high) / 2)
		below := l.abbrevs[middle] < head
		if l.abbrevs[middle] == head {
			below = bytes.Compare(p.key(l.cellIDs[middle]), key) < 0
		}
		if below {
			low = middle + 1
		} else {
			high = middle
		}
	}
	return low
}

// find returns the position of a key that is in the leaf, given its cell number. It reads no other
// key.
func (l *leaf) find(key []byte, number uint32) int {
	head := abbreviate(key, l.prefixLen)
	low, high := 0, int(l.n)
	for low < high {
		if middle := int(uint(low+high) / 2); l.abbrevs[middle] < head {
			low = middle + 1
		} else {
			high = middle
		}
	}
	for l.cellIDs[low] != number {
		low++
	}
	return low
}

func (l *leaf) liveKeys() int { return int(l.n) - bits.OnesCount64(l.tombstones) }

func (l *leaf) insert(at int, head uint64, number uint32) {
	copy(l.abbrevs[at+1:l.n+1], l.abbrevs[at:l.n])
	copy(l.cellIDs[at+1:l.n+1], l.cellIDs[at:l.n])
	l.abbrevs[at], l.cellIDs[at] = head, number
	low := uint64(1)<<at - 1
	l.tombstones = l.tombstones&low | l.tombstones&^low<<1
	l.n++
}

func (l *leaf) remove(at int) {
	copy(l.abbrevs[at:], l.abbrevs[at+1:l.n])
	copy(l.cellIDs[at:], l.cellIDs[at+1:l.n])
	low := uint64(1)<<at - 1
	l.tombstones = l.tombstones&low | l.tombstones>>1&^low
	l.n--
}

// setPrefixLen records that the leaf's keys share a prefix of the length given by common, and
// recomputes their abbreviations (the eight bytes after the prefix). That reads all keys, so it
// does nothing if the prefix has grown by fewer than four bytes.
func (l *leaf) setPrefixLen(p cellPages, common int) {
	if common >= int(l.prefixLen) && common < int(l.prefixLen)+4 {
		return
	}
	l.prefixLen = uint16(common)
	for i := range l.n {
		l.abbrevs[i] = abbreviate(p.key(l.cellIDs[i]), l.prefixLen)
	}
}

// search returns the index of the child that covers key, and narrows the key bounds f to those of
// that child.
func (b *branch) search(key []byte, f *fences) int {
	head := abbreviate(key, b.prefixLen)
	low, high := 1, b.n
	for low < high {
		middle := int(uint(low+high) / 2)
		if a := b.abbrevs[middle]; a < head || a == head && b.separators[middle] <= string(key) {
			low = middle + 1
		} else {
			high = middle
		}
	}
	at := low - 1
	if at > 0 {
		f.lower = b.separators[at]
	}
	if at+1 < b.n {
		f.upper, f.bounded = b.separators[at+1], true
	}
	return at
}

func (b *branch) insert(at int, separator string, c child) {
	copy(b.separators[at+1:b.n+1], b.separators[at:b.n])
	copy(b.children[at+1:b.n+1], b.children[at:b.n])
	copy(b.abbrevs[at+1:b.n+1], b.abbrevs[at:b.n])
	b.separators[at], b.children[at], b.abbrevs[at] = separator, c, abbreviate([]byte(separator), b.prefixLen)
	b.n++
}

func (b *branch) remove(at int) {
	copy(b.separators[at:], b.separators[at+1:b.n])
	copy(b.children[at:], b.children[at+1:b.n])
	copy(b.abbrevs[at:], b.abbrevs[at+1:b.n])
	b.n--
	b.separators[b.n], b.children[b.n] = "", child{}
}

// setFences recomputes the abbreviations of the separators for new bounds of the branch's keys.
func (b *branch) setFences(f fences) {
	b.prefixLen = uint16(f.commonPrefixLen())
	for i := 1; i < b.n; i++ {
		b.abbrevs[i] = abbreviate([]byte(b.separators[i]), b.prefixLen)
	}
}

func (c *child) size() int {
	if c.leaf != nil {
		return int(c.leaf.n)
	}
	return c.branch.n
}

func (t *btree) isFull(c *child) bool {
	if c.leaf != nil {
		return int(c.leaf.n) == t.leafKeys.Or(leafKeys)
	}
	return c.branch.n == t.branchChildren.Or(branchChildren)
}

// quarter returns the size of a node like c that is about a quarter full.
func (t *btree) quarter(c *child) int {
	if c.leaf != nil {
		return (t.leafKeys.Or(leafKeys) + 2) / 4
	}
	return t.branchChildren.Or(branchChildren) / 4
}

// copyOnWrite replaces the node with a copy if an open view shares it. The caller holds t.mu.
func (t *btree) copyOnWrite(c *child) {
	shared := uint64(0)
	if len(t.views) > 0 {
		shared = t.views[len(t.views)-1].generation
	}
	switch {
	case c.leaf != nil && c.leaf.generation <= shared:
		copied := *c.leaf
		copied.generation = t.generation
		c.leaf = &copied
	case c.branch != nil && c.branch.generation <= shared:
		copied := *c.branch
		copied.generation = t.generation
		c.branch = &copied
	}
}

// insert adds a key that is not in the tree, with the number of its cell.
func (t *btree) insert(key []byte, number uint32) {
	if t.root == (child{}) {
		t.root.leaf = &leaf{generation: t.generation}
	}
	if t.isFull(&t.root) {
		t.root = child{
			branch: &branch{generation: t.generation, n: 1, children: [branchChildren]child{t.root}}, keys: t.root.keys,
		}
	}
	var f fences
	c := &t.root
	for t.copyOnWrite(c); c.branch != nil; t.copyOnWrite(c) {
		b, outer := c.branch, f
		at := b.search(key, &f)
		if t.isFull(&b.children[at]) { // split on the way down, so that a parent is never full
			t.split(b, at, key, f)
			f = outer
			at = b.search(key, &f)
		}
		c.keys++
		c = &b.children[at]
	}
	c.leaf.insert(c.leaf.search(t.cells.load(), key), abbreviate(key, c.leaf.prefixLen), number)
	c.keys++
}

// load is like insert, for a tree without views. It is fast if the keys arrive in order, as those
// of a snapshot do.
func (t *btree) load(key []byte, number uint32) {
	last := &t.root
	for last.branch != nil {
		last = &last.branch.children[last.branch.n-1]
	}
	l := last.leaf
	if l == nil || l.n == 0 || t.isFull(last) || bytes.Compare(t.cells.load().key(l.cellIDs[l.n-1]), key) > 0 {
		t.insert(key, number)
		return
	}
	for c := &t.root; c != last; c = &c.branch.children[c.branch.n-1] {
		c.keys++
	}
	l.insert(int(l.n), abbreviate(key, l.prefixLen), number)
	last.keys++
}

// split splits the full node b.children[at] in two, so that key can be inserted afterwards. f holds
// the bounds of that node's keys.
func (t *btree) split(b *branch, at int, key []byte, f fences) {
	left := &b.children[at]
	t.copyOnWrite(left)
	right, size := child{}, left.size()
	var separator string
	if l := left.leaf; l != nil {
		pages, from := t.cells.load(), size/2
		if last := pages.key(l.cellIDs[size-1]); bytes.Compare(last, key) < 0 {
			// The key goes at the end. Keep the left leaf full, since keys often arrive in order.
			from, separator = size, string(key[:commonPrefix(last, key)+1])
		} else {
			first := pages.key(l.cellIDs[from])
			separator = string(first[:commonPrefix(pages.key(l.cellIDs[from-1]), first)+1])
		}
		r := &leaf{
			generation: t.generation, prefixLen: l.prefixLen, n: uint16(size - from),
			tombstones: l.tombstones >> from,
		}
		copy(r.abbrevs[:], l.abbrevs[from:])
		copy(r.cellIDs[:], l.cellIDs[from:])
		l.n = uint16(from)
		l.tombstones &= 1<<from - 1
		lower, upper := fences{f.lower, separator, true}, fences{separator, f.upper, f.bounded}
		l.setPrefixLen(pages, lower.commonPrefixLen())
		r.setPrefixLen(pages, upper.commonPrefixLen())
		right.leaf = r
	} else {
		from := size / 2
		l := left.branch
		if l.separators[size-1] <= string(key) {
			from = size - 1
		}
		separator = l.separators[from]
		r := &branch{generation: t.generation, n: size - from}
		copy(r.separators[1:], l.separators[from+1:])
		copy(r.children[:], l.children[from:])
		clear(l.separators[from:])
		clear(l.children[from:])
		l.n = from
		l.setFences(fences{f.lower, separator, true})
		r.setFences(fences{separator, f.upper, f.bounded})
		right.branch = r
	}
	left.recount()
	right.recount()
	b.insert(at+1, separator, right)
}

func (c *child) recount() {
	if c.leaf != nil {
		c.keys = c.leaf.liveKeys()
		return
	}
	c.keys = 0
	for i := range c.branch.n {
		c.keys += c.branch.children[i].keys
	}
}

// remove removes a key that is marked as deleted, and whose cell has the given number.
func (t *btree) remove(key []byte, number uint32) {
	l := t.descend(key, 0)
	l.remove(l.find(key, number))
	for t.root.branch != nil && t.root.branch.n == 1 {
		t.root = t.root.branch.children[0]
	}
}

// markDeleted marks live keys as tombstones, given their cell numbers in key order. key is the
// first of them. It marks only those that are in the same leaf, and returns their count.
func (t *btree) markDeleted(key []byte, numbers []uint32) (count int) {
	l := t.descend(key, -1)
	for at := l.find(key, numbers[0]); at < int(l.n) && count < len(numbers); at++ {
		if l.cellIDs[at] == numbers[count] {
			l.tombstones |= 1 << at
			count++
		}
	}
	if count > 1 {
		t.descend(key, 1-count)
	}
	return count
}

// markLive clears the tombstone mark of a key of the tree, whose cell has the given number.
func (t *btree) markLive(key []byte, number uint32) {
	l := t.descend(key, 1)
	l.tombstones &^= 1 << l.find(key, number)
}

// descend returns the key's leaf, ready to be modified. On the way down it adds change to each
// node's count of live keys, and merges small nodes with a neighbor.
func (t *btree) descend(key []byte, change int) *leaf {
	var f fences
	c := &t.root
	for t.copyOnWrite(c); c.branch != nil; t.copyOnWrite(c) {
		c.keys += change
		b, outer := c.branch, f
		at := b.search(key, &f)
		if b.children[at].size() <= t.quarter(&b.children[at]) && t.merge(b, at, outer) {
			f = outer
			at = b.search(key, &f)
		}
		c = &b.children[at]
	}
	c.keys += change
	return c.leaf
}

// merge merges b.children[at] with a neighbor if the result is at most three quarters full, and
// reports whether it did. f holds the bounds of b's keys.
func (t *btree) merge(b *branch, at int, f fences) bool {
	most := 3 * t.quarter(&b.children[at])
	switch {
	case at+1 < b.n && b.children[at].size()+b.children[at+1].size() <= most:
	case at > 0 && b.children[at-1].size()+b.children[at].size() <= most:
		at--
	default:
		return false
	}
	left, right := &b.children[at], &b.children[at+1]
	t.copyOnWrite(left)
	if at > 0 {
		f.lower = b.separators[at]
	}
	if at+2 < b.n {
		f.upper, f.bounded = b.separators[at+2], true
	}
	if l, r := left.leaf, right.leaf; l != nil {
		copy(l.cellIDs[l.n:], r.cellIDs[:r.n])
		l.tombstones |= r.tombstones << l.n
		l.n += r.n
		l.prefixLen = uint16(f.commonPrefixLen())
		pages := t.cells.load()
		for i := range l.n {
			l.abbrevs[i] = abbreviate(pages.key(l.cellIDs[i]), l.prefixLen)
		}
	} else {
		l, r := left.branch, right.branch
		copy(l.separators[l.n:], r.separators[:r.n])
		copy(l.children[l.n:], r.children[:r.n])
		l.separators[l.n] = b.separators[at+1]
		l.n += r.n
		l.setFences(f)
	}
	left.keys += right.keys
	b.remove(at + 1)
	return true
}
