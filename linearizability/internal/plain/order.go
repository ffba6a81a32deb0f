package plain

import (
	"cmp"
	"slices"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

// position is what is known about an operation's place in the order before the search. It only
// makes the search refuse steps, so a wrong position can't cause a pass.
type position struct {
	// ranked operations take effect in the order of their ranks: under a contract their revisions,
	// and otherwise their indices in Help.Order. The others may take effect anywhere.
	ranked bool
	rank   uint64
	effect effect
	placed bool // an earlier window has linearized the operation
	// after is the number of ranked operations that must precede this one.
	after int32
	// afterReads, for a ranked read, is the number of ranked reads that precede it. The reads of
	// one revision commute, so they are tried only in the order of their invocations.
	afterReads int32
}

// effect is whether an operation changed a key, as far as its own result shows.
type effect uint8

const (
	reads effect = iota
	mayWrite
	writes
)

func effectOf(o *history.Operation) effect {
	t := o.Transaction
	switch {
	case !o.Writes():
		return reads
	case o.Outcome == history.Unknown:
		return writes // it has a rank only if it took effect
	case t != nil && t.Kind == history.Steps && t.Answered && t.Failure == history.NoFailure:
		return effectOfSteps(t.Ran(), t.Results)
	case o.Kind == history.Put || o.Kind == history.Append || o.Existed == history.Yes:
		return writes
	}
	return mayWrite
}

func effectOfSteps(steps []history.Step, results []history.StepResult) (most effect) {
	for i, s := range steps {
		switch {
		case s.Kind == history.Get:
		case s.Kind == history.Put, i < len(results) && results[i].Deleted > 0:
			return writes
		case i >= len(results):
			most = max(most, mayWrite)
		case s.Nested != nil && results[i].Succeeded:
			most = max(most, effectOfSteps(s.Nested.Then, results[i].Results))
		case s.Nested != nil:
			most = max(most, effectOfSteps(s.Nested.Else, results[i].Results))
		}
	}
	return most
}

// arrange sets the position of each operation. It returns the ranked operations by rank, and the
// others by the time of their call. If help is nil, the positions follow from the contract on
// revisions alone, and lose no linearization.
func (in *input) arrange(help *Help) (ranked, unranked []*operation) {
	var suggested map[int]uint64
	if help != nil {
		suggested = help.ranks(in.contract)
	}
	for i := range in.operations {
		o := &in.operations[i]
		switch rank := suggested[int(o.index)]; {
		case in.contract && o.hasRevision:
			o.position = position{ranked: true, rank: o.Revision, effect: effectOf(o.Operation)}
			ranked = append(ranked, o)
		case rank != 0:
			o.position = position{ranked: true, rank: rank, effect: effectOf(o.Operation)}
			ranked = append(ranked, o)
		case help == nil || o.Outcome != history.Unknown:
			o.position = position{}
			unranked = append(unranked, o)
		}
	}
	slices.SortStableFunc(unranked, func(a, b *operation) int { return cmp.Compare(a.call(), b.call()) })
	slices.SortFunc(ranked, func(a, b *operation) int {
		return cmp.Or(compareRanks(a, b), cmp.Compare(a.index, b.index))
	})
	readsBefore := int32(0)
	for i, o := range ranked {
		o.after, o.afterReads = int32(i), readsBefore
		if i > 0 && compareRanks(ranked[i-1], o) == 0 {
			o.after = ranked[i-1].after
		}
		if o.effect == reads {
			readsBefore++
		}
	}
	return ranked, unranked
}

// compareRanks puts the write of a revision before the other operations at that revision.
func compareRanks(a, b *operation) int {
	if a.rank != b.rank {
		return cmp.Compare(a.rank, b.rank)
	}
	return cmp.Compare(max(b.effect, mayWrite), max(a.effect, mayWrite))
}

// ranks returns the suggested rank of operations, by index in the history.
func (h *Help) ranks(contract bool) map[int]uint64 {
	if contract {
		return h.Revisions
	}
	ranks := make(map[int]uint64, len(h.Order))
	for at, i := range h.Order {
		ranks[int(i)] = uint64(at) + 1
	}
	return ranks
}
