package versions

import (
	"math/rand/v2"
	"slices"
)

const (
	// localSearchShare is the divisor of the budget of steps that is reserved for searchLocally.
	localSearchShare = 10
	// searchLocally withdraws writes at one mismatch in withdrawOneIn. It then withdraws half of
	// those that are related to the mismatch, and one in unrelatedOneIn of the others.
	withdrawOneIn, unrelatedOneIn = 16, 32
	// revisionBits bounds the revisions that searchLocally offers a write, to below 2^revisionBits.
	revisionBits = 10
)

// searchLocally is a random walk over the revisions of the writes of unknown outcome. It reports
// whether it has explained all results within the budget, and so never proves a violation. Its
// random numbers are the same in every call.
//
// Backtracking revises an early mistake only after it has tried every combination of the later
// choices, most of which concern other keys. This search withdraws a few writes, and keeps the
// rest. It can therefore also afford many revisions for each write, which a history needs if
// clients that it does not record have written in between.
func (c *checker) searchLocally() bool {
	r := rand.New(rand.NewPCG(1, 1))
	for bad := c.replay(); bad != nil && !c.exhausted; bad = c.replay() {
		// A write that changes nothing at its revision must leave that revision to others.
		c.guesses = slices.DeleteFunc(c.guesses, func(g placement) bool {
			return g.revision <= bad.at && c.unknown[g.write].revision != g.revision
		})
		options := c.repairOptions(bad, 1<<r.IntN(revisionBits))
		c.countSteps(int64(len(c.unknown) + len(options)))
		if len(options) == 0 || r.IntN(withdrawOneIn) == 0 {
			c.withdrawWrites(r, bad)
			continue
		}
		g := options[r.IntN(1+r.IntN(len(options)))] // the likeliest options come first
		c.guesses = slices.DeleteFunc(c.guesses, func(old placement) bool { return old.write == g.write })
		i, _ := slices.BinarySearchFunc(c.guesses, g, comparePlacements)
		c.guesses = slices.Insert(c.guesses, i, g)
		c.rewind(g.revision)
	}
	return !c.exhausted
}

// withdrawWrites undoes random writes of unknown outcome. It prefers those that are related to the
// mismatch: they write its keys, or have a revision at which another write could fix it.
func (c *checker) withdrawWrites(r *rand.Rand, bad *conflict) {
	from := bad.at
	for _, p := range c.placed {
		oneIn := unrelatedOneIn
		if c.mayWriteRange(c.unknown[p.write].op, bad.lo, bad.hi) || p.revision > bad.low {
			oneIn = 2
		}
		if r.IntN(oneIn) == 0 {
			c.unknown[p.write].withdrawn, from = c.steps, min(from, p.revision)
			c.guesses = slices.DeleteFunc(c.guesses, func(g placement) bool { return g == p })
		}
	}
	c.rewind(from)
}
