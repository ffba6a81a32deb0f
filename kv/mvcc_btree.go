package kv

import (
	"bytes"
	"encoding/binary"
	"math"
	"math/bits"
	"sync"
)

// btree is the ordered index: a B-tree of the keys' cells. It changes only when a key appears or disappears.
//
// A leaf holds no keys but the number of each key's cell and eight bytes of the key, those after the part that all keys of the leaf have in common.
// These decide nearly every comparison, so that a search reads few keys, and the collector reads no leaf.
//
// A reader opens a view: the tree as it is at that moment. From then on the writer copies what it changes, each node once for a view, so that
// neither waits for the other.
type btree struct {
	cells *cellPool

	mu         sync.Mutex // held by the writer for a change, by readers only to open and close a view
	root       child
	generation uint64 // of the nodes that are made now; each view begins a new one
	views      []*view
	historyEnd uint64 // number of writes in the history up to the last one that changed the tree
}

const (
	leafKeys       = 62 // a leaf takes 768 bytes, which is a size class
	branchChildren = 64
	// heightMax is never reached: that takes more keys than cells have numbers.
	heightMax = 12
)

type leaf struct {
	generation   uint64
	tombstones   uint64 // a bit for each key that was deleted and is still in the history
	n, prefixLen uint16 // skip is how many first bytes all keys have in common, as the separators around the leaf ensure
	abbrevs      [leafKeys]uint64
	cellIDs      [leafKeys]uint32
}

type branch struct {
	generation uint64
	n          int
	separators [branchChildren]string // separators[i] is above all keys of children[i-1], and not above those of children[i]
	children   [branchChildren]child
}

// child is a leaf or a branch, with the number of its keys, dead ones not included.
type child struct {
	leaf   *leaf
	branch *branch
	keys   int
}

// fences are the separators around a node: all its keys, present and future, are at or above lower and, if bounded, below upper.
type fences struct {
	lower, upper string
	bounded      bool
}

// commonPrefixLen is how many first bytes everything between the fences has in common.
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

// abbreviate is the eight bytes after the first skip ones, so that the order of heads is that of keys, unless they are equal.
func abbreviate(key []byte, skip uint16) uint64 {
	if len(key) >= int(skip)+8 {
		return binary.BigEndian.Uint64(key[skip:])
	}
	var room [8]byte
	if len(key) > int(skip) {
		copy(room[:], key[skip:])
	}
	return binary.BigEndian.Uint64(room[:])
}

// search returns the place of the first key at or above a key.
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

// find returns the place of a key that is there.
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

// setPrefixLen lets go of a longer common part than before, or of less, if that changes much. It reads all keys.
func (l *leaf) setPrefixLen(p cellPages, common int) {
	if common >= int(l.prefixLen) && common < int(l.prefixLen)+4 {
		return
	}
	l.prefixLen = uint16(common)
	for i := range l.n {
		l.abbrevs[i] = abbreviate(p.key(l.cellIDs[i]), l.prefixLen)
	}
}

// search returns the child that a key belongs to, and narrows the fences to it.
func (b *branch) search(key []byte, f *fences) int {
	low, high := 1, b.n
	for low < high {
		if middle := int(uint(low+high) / 2); b.separators[middle] <= string(key) {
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
	b.separators[at], b.children[at] = separator, c
	b.n++
}

func (b *branch) remove(at int) {
	copy(b.separators[at:], b.separators[at+1:b.n])
	copy(b.children[at:], b.children[at+1:b.n])
	b.n--
	b.separators[b.n], b.children[b.n] = "", child{}
}

func (c *child) size() int {
	if c.leaf != nil {
		return int(c.leaf.n)
	}
	return c.branch.n
}

func (c *child) isFull() bool {
	if c.leaf != nil {
		return c.leaf.n == leafKeys
	}
	return c.branch.n == branchChildren
}

// copyOnWrite makes sure that the node is in no view, by copying it if it is. Under the lock.
func (o *btree) copyOnWrite(c *child) {
	shared := uint64(0)
	if len(o.views) > 0 {
		shared = o.views[len(o.views)-1].generation
	}
	switch {
	case c.leaf != nil && c.leaf.generation <= shared:
		copied := *c.leaf
		copied.generation = o.generation
		c.leaf = &copied
	case c.branch != nil && c.branch.generation <= shared:
		copied := *c.branch
		copied.generation = o.generation
		c.branch = &copied
	}
}

// insert adds a key that is not there.
func (o *btree) insert(key []byte, number uint32) {
	if o.root == (child{}) {
		o.root.leaf = &leaf{generation: o.generation}
	}
	if o.root.isFull() {
		o.root = child{branch: &branch{generation: o.generation, n: 1, children: [branchChildren]child{o.root}}, keys: o.root.keys}
	}
	var f fences
	c := &o.root
	for o.copyOnWrite(c); c.branch != nil; o.copyOnWrite(c) {
		b, outer := c.branch, f
		at := b.search(key, &f)
		if b.children[at].isFull() { // on the way down, so that there is room above when a node below is split
			o.split(b, at, key, f)
			f = outer
			at = b.search(key, &f)
		}
		c.keys++
		c = &b.children[at]
	}
	c.leaf.insert(c.leaf.search(o.cells.load(), key), abbreviate(key, c.leaf.prefixLen), number)
	c.keys++
}

// split makes two of a full child, which lies between the fences.
func (o *btree) split(b *branch, at int, key []byte, f fences) {
	left := &b.children[at]
	o.copyOnWrite(left)
	right := child{}
	var separator string
	if l := left.leaf; l != nil {
		pages, from := o.cells.load(), leafKeys/2
		if last := pages.key(l.cellIDs[leafKeys-1]); bytes.Compare(last, key) < 0 {
			// Keys that are written in their order fill their leaves.
			from, separator = leafKeys, string(key[:commonPrefix(last, key)+1])
		} else {
			first := pages.key(l.cellIDs[from])
			separator = string(first[:commonPrefix(pages.key(l.cellIDs[from-1]), first)+1])
		}
		r := &leaf{generation: o.generation, prefixLen: l.prefixLen, n: uint16(leafKeys - from), tombstones: l.tombstones >> from}
		copy(r.abbrevs[:], l.abbrevs[from:])
		copy(r.cellIDs[:], l.cellIDs[from:])
		l.n = uint16(from)
		l.tombstones &= 1<<from - 1
		lower, upper := fences{f.lower, separator, true}, fences{separator, f.upper, f.bounded}
		l.setPrefixLen(pages, lower.commonPrefixLen())
		r.setPrefixLen(pages, upper.commonPrefixLen())
		right.leaf = r
	} else {
		from := branchChildren / 2
		l := left.branch
		if l.separators[branchChildren-1] <= string(key) {
			from = branchChildren - 1
		}
		separator = l.separators[from]
		r := &branch{generation: o.generation, n: branchChildren - from}
		copy(r.separators[1:], l.separators[from+1:])
		copy(r.children[:], l.children[from:])
		clear(l.separators[from:])
		clear(l.children[from:])
		l.n = from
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

// remove takes out a dead key.
func (o *btree) remove(key []byte, number uint32) {
	l := o.descend(key, 0)
	l.remove(l.find(key, number))
	for o.root.branch != nil && o.root.branch.n == 1 {
		o.root = o.root.branch.children[0]
	}
}

// markDeleted marks a key as deleted, revive as there again.
func (o *btree) markDeleted(key []byte, number uint32) {
	l := o.descend(key, -1)
	l.tombstones |= 1 << l.find(key, number)
}

func (o *btree) markLive(key []byte, number uint32) {
	l := o.descend(key, 1)
	l.tombstones &^= 1 << l.find(key, number)
}

// descend returns a key's leaf to be changed, counts the change on the way, and joins small nodes with their neighbours.
func (o *btree) descend(key []byte, change int) *leaf {
	var f fences
	c := &o.root
	for o.copyOnWrite(c); c.branch != nil; o.copyOnWrite(c) {
		c.keys += change
		b, outer := c.branch, f
		at := b.search(key, &f)
		if b.children[at].size() <= branchChildren/4 && o.merge(b, at, outer) {
			f = outer
			at = b.search(key, &f)
		}
		c = &b.children[at]
	}
	c.keys += change
	return c.leaf
}

// merge makes one of a child and a neighbour, if that leaves room in it.
func (o *btree) merge(b *branch, at int, f fences) bool {
	const most = branchChildren * 3 / 4
	switch {
	case at+1 < b.n && b.children[at].size()+b.children[at+1].size() <= most:
	case at > 0 && b.children[at-1].size()+b.children[at].size() <= most:
		at--
	default:
		return false
	}
	left, right := &b.children[at], &b.children[at+1]
	o.copyOnWrite(left)
	if l, r := left.leaf, right.leaf; l != nil {
		if at > 0 {
			f.lower = b.separators[at]
		}
		if at+2 < b.n {
			f.upper, f.bounded = b.separators[at+2], true
		}
		copy(l.cellIDs[l.n:], r.cellIDs[:r.n])
		l.tombstones |= r.tombstones << l.n
		l.n += r.n
		l.prefixLen = uint16(f.commonPrefixLen())
		pages := o.cells.load()
		for i := range l.n {
			l.abbrevs[i] = abbreviate(pages.key(l.cellIDs[i]), l.prefixLen)
		}
	} else {
		l, r := left.branch, right.branch
		copy(l.separators[l.n:], r.separators[:r.n])
		copy(l.children[l.n:], r.children[:r.n])
		l.separators[l.n] = b.separators[at+1]
		l.n += r.n
	}
	left.keys += right.keys
	b.remove(at + 1)
	return true
}
