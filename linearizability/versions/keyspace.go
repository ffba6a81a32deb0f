package versions

import (
	"math/bits"
	"slices"
	"sort"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

// none is the index of no operation.
const none int32 = -1

// entry is the newest version of a key.
type entry struct {
	value   string
	mod     uint64 // revision of the write, or of the delete if the key is absent; 0: never written
	create  uint64
	version uint64
	by      int32 // the operation that wrote or deleted it, or none
	present bool
}

// keyspace is the state of the store at one revision. All keys of the history are known in advance,
// so each is represented by its index in the sorted names. A range scans a bitset of the present
// keys, and a count is a prefix sum over that bitset.
type keyspace struct {
	names   []string
	numbers map[string]int32
	entries []entry

	words    []uint64 // a bit for each present key
	nonEmpty []uint64 // a bit for each element of `words` that is not 0
	sums     []int32  // a Fenwick tree over the numbers of bits in words

	// undo is the undo log: the entry that each write replaced. It is kept only if undoable is set.
	undo     []undoRecord
	undoable bool
}

// undoRecord is the entry that a key had before a write.
type undoRecord struct {
	key int32
	entry
}

// newKeyspace returns a keyspace for the given keys, in which all of them are absent. If undoable
// is set, it keeps an undo log, so that writes can be rolled back.
func newKeyspace(names []string, undoable bool) *keyspace {
	slices.Sort(names)
	names = slices.Compact(names)
	n := (len(names) + 63) / 64
	s := &keyspace{
		names: names, numbers: make(map[string]int32, len(names)), entries: make([]entry, len(names)),
		undoable: undoable, words: make([]uint64, n), nonEmpty: make([]uint64, (n+63)/64), sums: make([]int32, n+1),
	}
	for i, name := range names {
		s.numbers[name] = int32(i)
		s.entries[i].by = none
	}
	return s
}

// set replaces the entry of a key.
func (s *keyspace) set(key int32, e entry) {
	old := &s.entries[key]
	if s.undoable {
		s.undo = append(s.undo, undoRecord{key, *old})
	}
	s.updatePresence(key, old.present, e.present)
	*old = e
}

// rollBack undoes all writes except the first n.
func (s *keyspace) rollBack(n int) {
	for len(s.undo) > n {
		last := &s.undo[len(s.undo)-1]
		s.updatePresence(last.key, s.entries[last.key].present, last.present)
		s.entries[last.key] = last.entry
		s.undo = s.undo[:len(s.undo)-1]
	}
}

// updatePresence updates the bitsets of present keys and the Fenwick tree of their counts. `was`
// and `is` say whether the key is present before and after a write.
func (s *keyspace) updatePresence(key int32, was, is bool) {
	if was == is {
		return
	}
	w := key / 64
	s.words[w] ^= 1 << (key % 64)
	change := int32(1)
	if was {
		change = -1
	}
	if s.words[w] == 0 {
		s.nonEmpty[w/64] &^= 1 << (w % 64)
	} else {
		s.nonEmpty[w/64] |= 1 << (w % 64)
	}
	for i := int(w) + 1; i < len(s.sums); i += i & -i {
		s.sums[i] += change
	}
}

// span returns the indices [lo, hi) in s.names of the keys in the range [key, end). An empty end
// means the single key `key`.
func (s *keyspace) span(key, end string) (lo, hi int32) {
	if end == "" {
		n, ok := s.numbers[key]
		if !ok {
			return 0, 0
		}
		return n, n + 1
	}
	lo = int32(sort.SearchStrings(s.names, key))
	if end == history.AllKeys {
		return lo, int32(len(s.names))
	}
	return lo, max(lo, int32(sort.SearchStrings(s.names, end)))
}

// next returns the first present key in [key, hi), or hi.
func (s *keyspace) next(key, hi int32) int32 {
	if key >= hi {
		return hi
	}
	w := key / 64
	if rest := s.words[w] >> (key % 64); rest != 0 {
		return min(hi, key+int32(bits.TrailingZeros64(rest)))
	}
	w++
	for f := w / 64; int(f) < len(s.nonEmpty) && f*64*64 < hi; f++ {
		word := s.nonEmpty[f]
		if f == w/64 {
			word = word >> (w % 64) << (w % 64)
		}
		if word != 0 {
			w = f*64 + int32(bits.TrailingZeros64(word))
			return min(hi, w*64+int32(bits.TrailingZeros64(s.words[w])))
		}
	}
	return hi
}

// previous returns the last present key in [lo, key), or lo-1.
func (s *keyspace) previous(key, lo int32) int32 {
	key--
	if key < lo {
		return lo - 1
	}
	w := key / 64
	if rest := s.words[w] << (63 - key%64); rest != 0 {
		return max(lo-1, key-int32(bits.LeadingZeros64(rest)))
	}
	w--
	for f := w >> 6; w >= 0 && f >= 0 && (f+1)*64*64 > lo; f-- {
		word := s.nonEmpty[f]
		if f == w>>6 {
			word = word << (63 - w%64) >> (63 - w%64)
		}
		if word != 0 {
			w = f*64 + 63 - int32(bits.LeadingZeros64(word))
			return max(lo-1, w*64+63-int32(bits.LeadingZeros64(s.words[w])))
		}
	}
	return lo - 1
}

// count returns the number of present keys in [lo, hi).
func (s *keyspace) count(lo, hi int32) int64 {
	if lo >= hi {
		return 0
	}
	return s.countBefore(hi) - s.countBefore(lo)
}

// countBefore returns the number of present keys below key.
func (s *keyspace) countBefore(key int32) int64 {
	n := int64(0)
	for i := key / 64; i > 0; i -= i & -i {
		n += int64(s.sums[i])
	}
	if key%64 != 0 {
		n += int64(bits.OnesCount64(s.words[key/64] << (64 - key%64)))
	}
	return n
}
