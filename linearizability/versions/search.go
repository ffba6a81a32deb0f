package versions

import (
	"cmp"
	"slices"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

const (
	// revisionsPerWrite is how many revisions are tried for each write of unknown outcome that may
	// fix a conflict.
	revisionsPerWrite = 3
	// optionsMax bounds how many placements (a write of unknown outcome, and a revision for it) are
	// tried for one result that conflicts with the replay.
	optionsMax = 64
)

// repair is a choice point of the heuristic search. It lists the placements (a write of unknown
// outcome, and a revision for it) that may fix one result that conflicts with the replay.
type repair struct {
	options []placement
	tried   int
}

// replayWithRepairs is the heuristic search. It replays the history, and whenever a result does not
// match the replayed state, it inserts a write of unknown outcome that may fix the mismatch, and
// replays from there. It returns nil if the replay succeeds. Otherwise it returns the furthest
// mismatch that it reached, and leaves the state as it was there. certain is true if no choice of
// revisions for the writes of unknown outcome can fix that mismatch.
func (c *checker) replayWithRepairs() (bad *conflict, certain bool) {
	var repairs []repair
	var best []placement
	reached := -1
	for {
		bad := c.replay()
		if bad == nil {
			return nil, false
		}
		if c.isUnfixable(bad) {
			return bad, true
		}
		if c.next > reached {
			best, reached = slices.Clone(c.guesses), c.next
		}
		options := c.repairOptions(bad, revisionsPerWrite)
		repairs = append(repairs, repair{options: options})
		if c.countSteps(int64(len(c.unknown) + len(options))); c.exhausted {
			return nil, false
		}
		if !c.nextRepair(&repairs) {
			c.guesses = best
			c.rewind(0)
			return c.replay(), false
		}
	}
}

// nextRepair backtracks to the newest choice point in repairs that has an untried option, assigns
// that option's revision to its write of unknown outcome, and rewinds the replay. It returns false
// if no option is left.
func (c *checker) nextRepair(repairs *[]repair) bool {
	from := uint64(1<<64 - 1)
	for len(*repairs) > 0 {
		r := &(*repairs)[len(*repairs)-1]
		if r.tried > 0 {
			old := r.options[r.tried-1]
			from = min(from, old.revision)
			c.guesses = slices.DeleteFunc(c.guesses, func(g placement) bool { return g == old })
		}
		if r.tried < len(r.options) {
			g := r.options[r.tried]
			r.tried++
			i, _ := slices.BinarySearchFunc(c.guesses, g, comparePlacements)
			c.guesses = slices.Insert(c.guesses, i, g)
			c.rewind(min(from, g.revision))
			return true
		}
		*repairs = (*repairs)[:len(*repairs)-1]
	}
	return false
}

// repairOptions returns the placements (a write of unknown outcome, and a revision for it) that may
// fix the conflict between a result and the replay, the likeliest first. Each write is offered
// at most the given number of revisions.
func (c *checker) repairOptions(bad *conflict, revisions int) []placement {
	var all []placement
	for _, i := range c.candidateWrites(bad.lo, bad.hi, bad.fix) {
		if c.unknown[i].revision != 0 {
			continue
		}
		at := max(bad.low, c.unknown[i].floor)
		for range revisions {
			if at = c.nextFreeRevision(at + 1); at > bad.high {
				break
			}
			all = append(all, placement{i, at})
		}
	}
	// Most writes take effect soon after their invocation, or never. So the revisions closest to
	// floor, the newest revision known at the write's invocation, are tried first.
	slices.SortStableFunc(all, func(a, b placement) int {
		return cmp.Or(cmp.Compare(a.revision-c.unknown[a.write].floor, b.revision-c.unknown[b.write].floor),
			cmp.Compare(b.revision, a.revision))
	})
	return all[:min(len(all), optionsMax)]
}

// nextFreeRevision returns the first revision from x on that no known write has, that no result
// shows as written, and that the search has not assigned.
func (c *checker) nextFreeRevision(x uint64) uint64 {
	for {
		y := c.taken.nextFree(x)
		if _, there := slices.BinarySearchFunc(c.claims, y, func(a claim, r uint64) int {
			return cmp.Compare(a.revision, r)
		}); there && !c.ignoreClaims {
			x = y + 1
			continue
		}
		if _, there := slices.BinarySearchFunc(c.guesses, y, func(a placement, r uint64) int {
			return cmp.Compare(a.revision, r)
		}); there {
			x = y + 1
			continue
		}
		return y
	}
}

// isUnfixable reports whether the mismatch `bad` between a result and the replayed state remains,
// whatever revisions the writes of unknown outcome get. That is so if too few of them can have
// written a returned value, or if a result showed the key absent after the returned version. It is
// also so if the state of the mismatching keys comes from acknowledged writes or is confirmed by
// results, and no write of unknown outcome can have taken effect since.
func (c *checker) isUnfixable(bad *conflict) bool {
	if len(c.unknown) == 0 {
		return true
	}
	if bad.conflictReason == noWriter {
		return c.countNeededWrites(bad) > len(c.possibleWriters(bad))
	}
	if c.maybeTaken.has(uint64(bad.pair.Revision)) || c.maybeTaken.has(bad.at) &&
		slices.ContainsFunc(c.guesses, func(g placement) bool { return g.revision == bad.at }) {
		// An operation whose result does not show whether it wrote may have created the revision in
		// question, so the mismatch is not certain.
		return false
	}
	if c.written == bad.at && bad.op != none && changeOf(&c.h.Operations[bad.op]) == mayChange {
		// Another operation counts as the write of this one's revision. It may have changed
		// nothing, if a write of unknown outcome had deleted its keys before.
		return false
	}
	if m := uint64(bad.pair.Revision); m != 0 && bad.hi == bad.lo+1 && m <= c.lastAbsent[bad.lo] &&
		c.lastAbsent[bad.lo] <= bad.at {
		return true // a result showed the key absent since revision m
	}
	if slices.ContainsFunc(c.guesses, func(g placement) bool {
		return g.revision <= bad.at && c.mayWriteRange(c.unknown[g.write].op, bad.lo, bad.hi)
	}) {
		// The search has assigned a revision to a write of unknown outcome that affects the
		// mismatching keys. At another revision that write would leave another state, or free its
		// revision for another write, so the mismatch may be fixable.
		return false
	}
	for k := bad.lo; k < bad.hi; k++ {
		if e := &c.space.entries[k]; e.by != none && c.h.Operations[e.by].Revision == 0 && !c.isClaimed(k, e) {
			return false
		}
	}
	low, high, fix := bad.low, bad.high, bad.fix
	if c.dependsOnOlderWrites(bad) {
		low, high, fix = 0, bad.at, fixByAnyWrite
	}
	if slices.ContainsFunc(c.hiddenBranches, func(op int32) bool {
		at := c.h.Operations[op].Revision
		return low <= at && at <= bad.at && c.mayWriteRange(op, bad.lo, bad.hi)
	}) {
		return false // a write of another key may change what that transaction wrote
	}
	return !slices.ContainsFunc(c.candidateWrites(bad.lo, bad.hi, fix), func(i int32) bool {
		return c.taken.nextFree(max(low, c.unknown[i].floor)+1) <= high
	})
}

// dependsOnOlderWrites reports whether a mismatch may concern something that the last write of a
// key does not determine: its version, its create revision, or the result of an append.
func (c *checker) dependsOnOlderWrites(bad *conflict) bool {
	isCumulative := func(x *history.Compare) bool {
		return x.Target == history.Version || x.Target == history.CreateRevision
	}
	for k := bad.lo; k < bad.hi; k++ {
		if by := c.space.entries[k].by; by != none && c.h.Operations[by].Kind == history.Append {
			return true
		}
	}
	return bad.conflictReason == wrongMetadata || slices.ContainsFunc(bad.compares, isCumulative)
}

// mayWriteRange reports whether an operation may write a key in [lo, hi).
func (c *checker) mayWriteRange(op, lo, hi int32) (found bool) {
	c.forEachWrite(op, func(a possibleWrite) { found = found || a.lo < hi && lo < a.hi })
	return found
}

// isClaimed reports whether a result confirms that a write of unknown outcome wrote the key's value
// at e.mod, its mod revision in the replay.
func (c *checker) isClaimed(key int32, e *entry) bool {
	i, _ := slices.BinarySearchFunc(c.claims, e.mod, func(x claim, r uint64) int { return cmp.Compare(x.revision, r) })
	for ; e.present && i < len(c.claims) && c.claims[i].revision == e.mod; i++ {
		if c.claims[i].key == key && !c.claims[i].keyOnly {
			return true
		}
	}
	return false
}

// possibleWriters returns the writes of unknown outcome that were invoked early enough to have
// written bad.pair, a returned key and value whose revision has no writer in the replay.
func (c *checker) possibleWriters(bad *conflict) []int32 {
	return slices.DeleteFunc(c.candidateWrites(bad.lo, bad.hi, fixByPut), func(i int32) bool {
		return c.unknown[i].floor >= bad.at || !c.mayHaveWritten(i, bad)
	})
}

// countNeededWrites counts the revisions up to bad.at that no known write has, and at which results
// show the key and value of bad.pair (any value, if that result has none). Each of them needs a
// separate write of unknown outcome.
func (c *checker) countNeededWrites(bad *conflict) int {
	n, last := 0, uint64(0)
	for _, x := range c.claims {
		if x.revision <= bad.at && x.key == bad.lo && x.revision != last &&
			(bad.reported != 0 || !x.keyOnly && x.value == bad.pair.Value) {
			n, last = n+1, x.revision
		}
	}
	return n
}

// mayHaveWritten reports whether c.unknown[i], a write of unknown outcome, may write bad.pair, the
// returned key and value that the replay can't explain.
func (c *checker) mayHaveWritten(i int32, bad *conflict) bool {
	found := false
	c.forEachWrite(c.unknown[i].op, func(a possibleWrite) {
		found = found || a.put && a.lo == bad.lo && (a.isAppend || bad.reported != 0 || a.value == bad.pair.Value)
	})
	return found
}

// searchExhaustively tries every write of unknown outcome at every revision above `after` that no
// other write has, and reports whether some such assignment explains all results. It is complete:
// if it returns false within the budget, the history is not linearizable.
func (c *checker) searchExhaustively(after uint64) bool {
	bad := c.replay()
	if bad == nil {
		return !c.exhausted
	}
	if n := len(c.guesses); n > 0 && c.unknown[c.guesses[n-1].write].revision == 0 {
		return false // the write placed last changes nothing at its revision
	}
	until := c.events[c.next].at
	if !c.events[c.next].reads {
		until--
	}
	for at := c.nextFreeRevision(after + 1); at <= until && !c.exhausted; at = c.nextFreeRevision(at + 1) {
		c.countStep()
		for i := range c.unknown {
			if c.unknown[i].floor >= at || slices.ContainsFunc(c.guesses,
				func(g placement) bool { return int(g.write) == i }) {
				continue
			}
			if c.countStep(); c.exhausted {
				return false
			}
			c.guesses = append(c.guesses, placement{int32(i), at})
			c.rewind(at)
			if c.searchExhaustively(at) {
				return true
			}
			c.guesses = c.guesses[:len(c.guesses)-1]
			c.rewind(at)
		}
	}
	return false
}
