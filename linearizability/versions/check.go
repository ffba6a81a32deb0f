// Package versions checks histories over many keys by revision.
//
// A store that promises revisions (history.Contract) has ordered its writes itself. So there is nothing to search for: the
// writes are replayed in the order of their revisions, and each result is compared with the state at its revision. Real time adds that
// no result is older than one that had returned before. That takes a time about proportional to the history.
//
// What remains open are writes whose outcome is unknown. Where a result shows a revision that no known write has, one of them
// made it. Where a key is missing that should be there, one of them deleted it, at a revision that is left. The few that fit several
// places are tried one after the other, within a budget.
package versions

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/search"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

// Result is what Check found.
type Result struct {
	Verdict verdict.Verdict
	// Searched says that the revisions alone did not decide.
	Searched bool
	// End says why the verdict is Undecided.
	End   search.End
	Steps int64
	// Contradiction is set for a violation.
	Contradiction *verdict.Contradiction
	// Order is a linearization as indices into History.Operations, if the verdict is Linearizable.
	Order []int32
}

// Check decides a history with a contract on revisions. Results without a revision are left out.
func Check(h *history.History, budget search.Budget) Result { return CheckGuess(h, budget, nil) }

// CheckGuess is Check for whoever knows more than the clients did: at which revisions writes of unknown outcome took effect, by their place in the
// history. If the results fit that, there is nothing to search for. If they don't, it does not count.
func CheckGuess(h *history.History, budget search.Budget, guess map[int]uint64) Result {
	c := prepared(h, budget)
	if len(guess) > 0 && c.fits(guess) {
		r := Result{Verdict: verdict.Linearizable, Steps: c.steps, Order: c.order()}
		c.prove()
		return r
	}
	if len(guess) > 0 {
		c = prepared(h, budget)
	}
	if why := c.breach(); why != nil {
		return Result{Verdict: verdict.Violation, Contradiction: why}
	}
	bad, certain := c.mend()
	r := Result{Searched: c.steps > int64(len(c.events)+len(c.open)+len(c.claims))}
	switch {
	case bad == nil || c.over:
	case certain:
		r.Contradiction = c.explain(bad)
	default:
		r.Searched = true
		r.Contradiction = c.explain(bad)
		c.blind, c.guesses = true, nil
		c.rewind(0)
		if c.exhaust(0) {
			bad, r.Contradiction = nil, nil
		}
	}
	r.Steps = c.steps
	switch {
	case c.over:
		r.End, r.Contradiction = c.spent(), nil
	case bad != nil:
		r.Verdict = verdict.Violation
	default:
		r.Verdict, r.Order = verdict.Linearizable, c.order()
		if len(c.placed) > 0 {
			c.prove()
		}
	}
	return r
}

// Fits says whether every result fits a guess as CheckGuess takes it. An empty one says that no write of unknown outcome took effect.
func Fits(h *history.History, guess map[int]uint64) bool {
	return prepared(h, search.Budget{}).fits(guess)
}

// Misfit returns the first result that does not fit a guess; nil: it Fits.
func Misfit(h *history.History, guess map[int]uint64) *verdict.Contradiction {
	c := prepared(h, search.Budget{})
	if !c.assume(guess) {
		return c.contradiction(verdict.RevisionReused, "two writes of unknown outcome are given the same revision")
	}
	if why := c.breach(); why != nil {
		return why
	}
	bad := c.run()
	if bad == nil {
		return nil
	}
	kind, sentence, others := c.sentence(bad)
	return c.contradiction(kind, sentence, append(others, bad.op)...)
}

// fits says whether every result fits a guess.
func (c *checker) fits(guess map[int]uint64) bool {
	return c.assume(guess) && c.breach() == nil && c.run() == nil && !c.over
}

// assume lets the open writes take effect where a guess has them, and nowhere else. It says whether they can.
func (c *checker) assume(guess map[int]uint64) bool {
	for i := range c.open {
		if at := guess[int(c.open[i].op)]; at > c.open[i].floor && at < math.MaxInt64 {
			c.guesses = append(c.guesses, placement{int32(i), at})
		}
	}
	slices.SortFunc(c.guesses, func(a, b placement) int { return cmp.Compare(a.slot, b.slot) })
	for i := 1; i < len(c.guesses); i++ {
		if c.guesses[i].slot == c.guesses[i-1].slot {
			return false // a revision has one write
		}
	}
	c.blind = true
	return true
}

// prove replays the history once more from the start, with the open writes where they were put. The search went back and forth;
// this does not.
func (c *checker) prove() {
	again := prepared(c.h, search.Budget{})
	again.blind, again.guesses = true, slices.Clone(c.placed)
	slices.SortFunc(again.guesses, func(a, b placement) int { return cmp.Compare(a.slot, b.slot) })
	if bad := again.run(); bad != nil {
		panic(fmt.Sprintf("an order of %d operations was found that is none: %s", len(c.events), again.explain(bad).Sentence))
	}
}

// order returns the order in which the operations took effect.
func (c *checker) order() []int32 {
	type place struct {
		at uint64
		op int32
	}
	places := make([]place, 0, len(c.events)+len(c.placed))
	done := make([]bool, len(c.h.Operations))
	for _, p := range c.placed {
		places = append(places, place{position(p.slot, false), c.open[p.open].op})
	}
	for i := range c.events {
		v := &c.events[i]
		switch {
		case v.op == none || v.asked != nil && (done[v.op] || !onlyOld(&c.h.Operations[v.op])):
			continue
		case v.asked != nil: // it takes effect whenever it is asked
			done[v.op] = true
			places = append(places, place{position(c.floors[v.op].revision, true), v.op})
		default:
			places = append(places, place{v.position(), v.op})
		}
	}
	ops := c.h.Operations
	slices.SortFunc(places, func(a, b place) int {
		return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(ops[a.op].Invoke, ops[b.op].Invoke), cmp.Compare(a.op, b.op))
	})
	order := make([]int32, len(places))
	for i, p := range places {
		order[i] = p.op
	}
	return order
}
