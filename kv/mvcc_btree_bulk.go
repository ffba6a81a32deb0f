package kv

import (
	"bytes"
	"slices"
)

// Inserting keys in random order into a large B-tree takes more time than all other work of their
// puts. While a store is being loaded it has no readers, so its new keys get only a cell and a
// bucket. They are sorted and inserted together when the loading ends, or when a command needs the
// order of keys.

// deferIndex keeps the keys in cells that were never used out of the B-tree, until resumeIndex. No
// other goroutine may use the store until then. It does nothing while a snapshot has a view of the
// tree, which btree.load would change.
func (s *store) deferIndex() {
	if len(s.btree.views) == 0 {
		s.unindexedFrom = max(s.cells.next, 1)
	}
}

// resumeIndex completes the B-tree, and lets every later write update it.
func (s *store) resumeIndex() {
	s.completeIndex()
	s.unindexedFrom = 0
}

// isIndexed reports whether the key in a cell belongs into the B-tree now.
func (s *store) isIndexed(number uint32) bool {
	return s.unindexedFrom == 0 || number < s.unindexedFrom
}

// completeIndex inserts the keys that the B-tree lacks. It must precede each use of the tree other
// than for one key.
func (s *store) completeIndex() {
	if s.unindexedFrom == 0 || s.unindexedFrom >= s.cells.next {
		return
	}
	pages, keys := s.cells.load(), make([]sortKey, 0, s.cells.next-s.unindexedFrom)
	for number := s.unindexedFrom; number < s.cells.next; number++ {
		if pages.at(number).Load() != nil { // otherwise the key was purged
			keys = append(keys, sortKey{cellID: number})
		}
	}
	s.unindexedFrom = s.cells.next
	sortKeys(pages, keys, make([]sortKey, len(keys)), 0, s.knobs.LeafKeys.Or(radixKeysMin))
	var buffer [prefetchKeys]*version
	for some := range slices.Chunk(keys, prefetchKeys) {
		versions := buffer[:len(some)]
		for i := range some {
			versions[i] = pages.at(some[i].cellID).Load()
		}
		loadIntoCache(versions)
		for i, v := range versions {
			if s.btree.load(v.key(), some[i].cellID); v.deleted() {
				s.btree.markDeleted(v.key(), []uint32{some[i].cellID})
			}
		}
	}
}

// sortKey is a key to be sorted: its cell number, and eight of its bytes; see abbreviate.
type sortKey struct {
	abbrev uint64
	cellID uint32
}

// radixKeysMin is the number of keys from which a radix sort is faster than comparisons.
const radixKeysMin = 48

// sortKeys sorts distinct keys that agree in their first shared bytes. It sorts by the eight bytes
// after their common prefix, and then each group that agrees in those. scratch is as long as keys.
func sortKeys(p cellPages, keys, scratch []sortKey, shared, radixMin int) {
	if len(keys) >= radixMin {
		prefix := p.key(keys[0].cellID)[shared:]
		for _, k := range keys[1:] {
			if rest := p.key(k.cellID)[shared:]; !bytes.HasPrefix(rest, prefix) {
				prefix = prefix[:commonPrefix(prefix, rest)]
			}
		}
		shared += len(prefix)
		differing := uint64(0)
		for i := range keys {
			keys[i].abbrev = abbreviate(p.key(keys[i].cellID), uint16(shared))
			differing |= keys[i].abbrev ^ keys[0].abbrev
		}
		if differing != 0 { // otherwise a key ends where the others have zeros
			sortByAbbrev(keys, scratch, differing)
			for from, to := 0, 1; from < len(keys); from, to = to, to+1 {
				for to < len(keys) && keys[to].abbrev == keys[from].abbrev {
					to++
				}
				if to-from > 1 {
					sortKeys(p, keys[from:to], scratch[from:to], shared, radixMin)
				}
			}
			return
		}
	}
	slices.SortFunc(keys, func(a, b sortKey) int {
		return bytes.Compare(p.key(a.cellID)[shared:], p.key(b.cellID)[shared:])
	})
}

// sortByAbbrev is a radix sort, from the least significant byte on. It skips the bytes that are 0
// in differing, which all abbreviations share.
func sortByAbbrev(keys, scratch []sortKey, differing uint64) {
	from, to := keys, scratch
	for shift := 0; shift < 64; shift += 8 {
		if byte(differing>>shift) == 0 {
			continue
		}
		var next [256]int
		for _, k := range from {
			next[byte(k.abbrev>>shift)]++
		}
		for digit, sum := 0, 0; digit < len(next); digit++ {
			next[digit], sum = sum, sum+next[digit]
		}
		for _, k := range from {
			at := &next[byte(k.abbrev>>shift)]
			to[*at] = k
			*at++
		}
		from, to = to, from
	}
	copy(keys, from)
}
