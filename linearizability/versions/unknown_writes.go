package versions

import (
	"cmp"
	"slices"
	"sort"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

// claim is evidence from a result that a key was written at a revision that no known write has. A
// write of unknown outcome must account for that revision.
type claim struct {
	revision uint64
	key      int32
	value    string
	by       int32 // the operation whose result is the evidence
	keyOnly  bool  // the value is not reported
	created  bool  // the revision is the key's create revision
}

// placement assigns a revision to a write of unknown outcome.
type placement struct {
	// write is an index into checker.unknown.
	write    int32
	revision uint64
}

func comparePlacements(a, b placement) int { return cmp.Compare(a.revision, b.revision) }

// unknownIndex finds the writes of unknown outcome that may change a key, as indices into
// checker.unknown.
type unknownIndex struct {
	puts         map[int32][]int32
	deletes      map[int32][]int32
	rangeDeletes []int32
}

// possibleWrite is a put or delete of the keys [lo, hi) that an operation may perform.
type possibleWrite struct {
	lo, hi   int32
	value    string
	put      bool
	isAppend bool // the resulting value depends on the previous one
}

// forEachWrite calls f with every write that an operation may perform, in either branch.
func (c *checker) forEachWrite(op int32, f func(possibleWrite)) {
	o := &c.h.Operations[op]
	if o.Kind != history.Transact {
		key := c.space.numbers[o.Key]
		f(possibleWrite{
			lo: key, hi: key + 1, value: o.Value.Data, put: o.Kind != history.Delete,
			isAppend: o.Kind == history.Append,
		})
		return
	}
	step := func(s *history.Step) {
		if s.Kind == history.Put || s.Kind == history.Delete {
			lo, hi := c.space.span(s.Key, s.End)
			f(possibleWrite{lo: lo, hi: hi, value: s.Value, put: s.Kind == history.Put})
		}
	}
	forEachStep(o.Transaction.Then, step)
	forEachStep(o.Transaction.Else, step)
}

// indexUnknownWrites indexes the writes of unknown outcome by the keys that they may change, in
// c.unknownByKey.
func (c *checker) indexUnknownWrites() {
	c.unknownByKey = unknownIndex{puts: map[int32][]int32{}, deletes: map[int32][]int32{}}
	for i := range c.unknown {
		c.forEachWrite(c.unknown[i].op, func(a possibleWrite) {
			switch {
			case a.put:
				c.unknownByKey.puts[a.lo] = append(c.unknownByKey.puts[a.lo], int32(i))
			case a.hi == a.lo+1:
				c.unknownByKey.deletes[a.lo] = append(c.unknownByKey.deletes[a.lo], int32(i))
			default:
				c.unknownByKey.rangeDeletes = append(c.unknownByKey.rangeDeletes, int32(i))
			}
		})
	}
}

// candidateWrites returns the writes of unknown outcome, as indices into c.unknown, that may change
// a key with an index in [lo, hi). The parameter w says which kinds of writes count: puts, deletes,
// both or neither.
func (c *checker) candidateWrites(lo, hi int32, w fix) []int32 {
	var found []int32
	if w == noFix || len(c.unknown) == 0 {
		return nil
	}
	if hi-lo > int32(len(c.unknown)) { // there are fewer writes than keys, so scan the writes
		for i := range c.unknown {
			fits := false
			c.forEachWrite(c.unknown[i].op, func(a possibleWrite) {
				fits = fits || a.lo < hi && lo < a.hi && (w == fixByAnyWrite || a.put == (w == fixByPut))
			})
			if fits {
				found = append(found, int32(i))
			}
		}
		return found
	}
	for k := lo; k < hi; k++ {
		if w != fixByDelete {
			found = append(found, c.unknownByKey.puts[k]...)
		}
		if w != fixByPut {
			found = append(found, c.unknownByKey.deletes[k]...)
		}
	}
	if w != fixByPut {
		for _, i := range c.unknownByKey.rangeDeletes {
			c.forEachWrite(c.unknown[i].op, func(a possibleWrite) {
				if !a.put && a.lo < hi && lo < a.hi {
					found = append(found, i)
				}
			})
		}
	}
	slices.Sort(found)
	return slices.Compact(found)
}

// collectClaims fills c.claims with the key versions that results show at a mod revision that
// belongs to no acknowledged write. The list is sorted and has no duplicates.
func (c *checker) collectClaims() {
	if len(c.unknown) == 0 {
		return
	}
	add := func(revision uint64, key string, value string, by int32, keyOnly, created bool) {
		if revision != 0 && !c.taken.has(revision) {
			c.claims = append(c.claims, claim{revision, c.space.numbers[key], value, by, keyOnly, created})
		}
	}
	for i := range c.h.Operations {
		o, by := &c.h.Operations[i], int32(i)
		if o.Outcome != history.Done && o.Outcome != history.ConditionFailed {
			continue
		}
		if o.Kind != history.Transact {
			add(o.KeyRevision, o.Key, o.Observed.Data, by, o.Kind != history.Get && !o.HasObserved, false)
			if o.Outcome == history.Done && o.Condition.Kind == history.RevisionEquals {
				add(o.Condition.Revision, o.Key, "", by, true, false)
			}
			continue
		}
		forEachPair(o.Transaction.Ran(), o.Transaction.Results, func(s *history.Step, p *history.Pair) {
			if s.Revision == 0 && o.Revision == 0 && changeOf(o) != changesNothing {
				return // it may have read a write of its own that a later step replaced
			}
			add(uint64(p.Revision), p.Key, p.Value, by, s.KeysOnly, false)
			if p.Creation != p.Revision {
				add(uint64(p.Creation), p.Key, "", by, true, true)
			}
		})
		if o.Transaction.Succeeded {
			for _, x := range o.Transaction.Compares {
				if x.End == "" && x.Relation == history.Equal &&
					(x.Target == history.ModRevision || x.Target == history.CreateRevision) {
					add(uint64(x.Number), x.Key, "", by, true, x.Target == history.CreateRevision)
				}
			}
		}
	}
	slices.SortFunc(c.claims, func(a, b claim) int {
		return cmp.Or(cmp.Compare(a.revision, b.revision), cmp.Compare(a.key, b.key),
			cmp.Compare(boolToInt(a.keyOnly), boolToInt(b.keyOnly)),
			cmp.Compare(boolToInt(a.created), boolToInt(b.created)), cmp.Compare(a.value, b.value),
			cmp.Compare(a.by, b.by))
	})
	c.claims = slices.CompactFunc(c.claims, func(a, b claim) bool { a.by = b.by; return a == b })
}

func boolToInt(b bool) int {
	if b {
		return 1
	}
	return 0
}

// placeClaimed finds and applies a write of unknown outcome that explains `claims`: the keys and
// values that results show as written at one revision, which belongs to no acknowledged write. It
// returns a conflict if no write fits.
func (c *checker) placeClaimed(claims []claim) *conflict {
	at := claims[0].revision
	candidates := c.candidateWrites(claims[0].key, claims[0].key+1, fixByPut)
	// Try the most recently invoked write first: most writes take effect soon or never. If a
	// result lacks the value, several writes may fit, so one that was withdrawn comes last.
	slices.SortFunc(candidates, func(a, b int32) int {
		x, y := &c.unknown[a], &c.unknown[b]
		return cmp.Or(cmp.Compare(x.withdrawn, y.withdrawn), cmp.Compare(y.floor, x.floor), cmp.Compare(a, b))
	})
	for _, i := range candidates {
		if c.unknown[i].revision == 0 && c.unknown[i].floor < at && c.tryPlace(i, at, claims) {
			return nil
		}
	}
	if c.maybeTaken.has(at) {
		return nil // an operation that does not report whether it wrote may be the writer
	}
	// In the current state, no write of unknown outcome produces the keys and values that results
	// show at this revision. Placing another such write earlier may still help, by making a
	// candidate's condition true.
	x := &claims[0]
	return &conflict{
		conflictReason: noWriter, op: x.by, at: at, lo: x.key, hi: x.key + 1, found: c.space.entries[x.key],
		pair:     history.Pair{Key: c.space.names[x.key], Value: x.value, Revision: int64(at)},
		reported: int64(boolToInt(x.keyOnly)), low: c.unchangedUntil(x.key, at-1), high: at - 1,
	}
}

// tryPlace applies c.unknown[i], a write of unknown outcome, at the revision `at`. If the write
// changes nothing, or does not produce what results show at that revision (claims), tryPlace undoes
// it and returns false.
func (c *checker) tryPlace(i int32, at uint64, claims []claim) bool {
	before := len(c.space.undo)
	ok := c.executeUnknown(c.unknown[i].op, at)
	for _, x := range claims {
		e := &c.space.entries[x.key]
		ok = ok && e.mod == at && e.present && (x.keyOnly || e.value == x.value) && (!x.created || e.create == at)
	}
	if !ok {
		c.space.rollBack(before)
		return false
	}
	c.unknown[i].revision = at
	c.placed = append(c.placed, placement{i, at})
	return true
}

// revisionSet is an immutable set of revisions.
type revisionSet struct {
	sorted []uint64
	// dense is a bitset of the revisions from sorted[0] on. It is nil if the set is too sparse.
	dense []uint64
}

func newRevisionSet(sorted []uint64) revisionSet {
	r := revisionSet{sorted: slices.Compact(sorted)}
	if n := len(r.sorted); n > 0 {
		if span := r.sorted[n-1] - r.sorted[0]; span < 64*uint64(n)+1024 {
			r.dense = make([]uint64, span/64+1)
			for _, x := range r.sorted {
				r.dense[(x-r.sorted[0])/64] |= 1 << ((x - r.sorted[0]) % 64)
			}
		}
	}
	return r
}

func (r *revisionSet) has(x uint64) bool {
	if r.dense == nil {
		_, there := slices.BinarySearch(r.sorted, x)
		return there
	}
	x -= r.sorted[0]
	return x/64 < uint64(len(r.dense)) && r.dense[x/64]&(1<<(x%64)) != 0
}

// nextFree returns the first revision from x on that is not in the set.
func (r *revisionSet) nextFree(x uint64) uint64 {
	i, there := slices.BinarySearch(r.sorted, x)
	if !there {
		return x
	}
	// Within a run of consecutive revisions, the revision minus its index in the slice is constant.
	// So a binary search finds the end of the run.
	n := r.sorted[i:]
	end := sort.Search(len(n), func(j int) bool { return n[j]-uint64(j) > x })
	return x + uint64(end)
}
