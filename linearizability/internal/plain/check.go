// Package plain checks a history with porcupine and a plain model of the store. Call [Check].
//
// It is the second opinion on the verdicts of the fast checker, so it shares no code with that
// except package history. The model is in store.go, and follows docs/format/history.md. The other
// files narrow the search, since porcupine alone gets through a few dozen operations of a run with
// faults: by the order of revisions (order.go), and by [Help]. Both only remove orders from the
// search. So a pass is always a proof, and a rejection is one if there was no help.
package plain

import (
	"context"
	"math"
	"slices"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

const (
	// windowOperations is how many ranked operations porcupine gets at once, if it has help. It
	// stores a bitset of all operations with each state, so its memory grows with their square.
	windowOperations = 384
	// overlapOperations at the end of a window are checked again in the next one, because a later
	// operation may need them in another order.
	overlapOperations = 64
)

// Help suggests where operations took effect. Writes of unknown outcome that it omits are left out,
// and the history is checked in windows.
type Help struct {
	// Revisions is used under a contract on revisions. It maps operations that report none, by
	// index in the history, to their revisions.
	Revisions map[int]uint64
	// Order is used otherwise. It is a linearization, as indices into the history.
	Order []int32
}

// Outcome is how a check ended.
type Outcome uint8

const (
	// BudgetEnded: the steps or the memory were spent, or the context was cancelled.
	BudgetEnded Outcome = iota
	// Accepted: porcupine found a linearization.
	Accepted
	// Rejected: porcupine found none.
	Rejected
)

// Result is the result of Check.
type Result struct {
	Outcome Outcome
	Steps   int64
	// Limit names the part of the budget that ended.
	Limit string
	// Order is the linearization of an accepted history, as indices into it, without stale reads.
	Order []int32
	// Stuck is, after a rejection, an operation that the longest partial linearization lacks.
	Stuck int32
}

// Check checks the operations of h that have the given ascending indices: all, or those on one key.
// help may be nil. The result is deterministic unless ctx is cancelled.
func Check(ctx context.Context, h *history.History, indices []int32, help *Help, stepsMax int64) Result {
	s := &search{input: newInput(h, indices), ctx: ctx, stepsMax: stepsMax}
	ranked, unranked := s.arrange(help)
	s.ranked = ranked
	states := s.initialStates()
	var window []*operation
	var order []int32
	lastCall := int64(math.MinInt64) // of the operations that earlier windows have linearized
	for {
		n := len(ranked)
		if help != nil {
			n = windowLength(ranked)
		}
		window, ranked = append(window, ranked[:n]...), ranked[n:]
		s.final = len(ranked) == 0
		until := lastCall
		for _, o := range window {
			until = max(until, o.call())
		}
		for len(unranked) > 0 && (s.final || unranked[0].call() <= until) {
			window, unranked = append(window, unranked[0]), unranked[1:]
		}

		// Porcupine sees real time only within a window.
		if i := slices.IndexFunc(window, func(o *operation) bool { return o.Return < lastCall }); i >= 0 {
			return Result{Outcome: Rejected, Steps: s.steps, Stuck: window[i].index}
		}
		end := s.linearize(states, window)
		switch {
		case end == nil && s.limit != "":
			return Result{Outcome: BudgetEnded, Steps: s.steps, Limit: s.limit}
		case end == nil:
			return Result{Outcome: Rejected, Steps: s.steps, Stuck: s.firstUnplaced(window).index}
		case !s.final:
			for range overlapOperations {
				end = end.parent
			}
		}
		for _, o := range end.path() {
			o.placed = true
			lastCall = max(lastCall, o.call())
			if !o.Stale {
				order = append(order, o.index)
			}
		}
		if s.final {
			return Result{Outcome: Accepted, Steps: s.steps, Order: order}
		}
		window = slices.DeleteFunc(window, func(o *operation) bool { return o.placed })
		end.parent = nil
		states = []any{end}
	}
}

// windowLength returns how many of the ranked operations the next window takes. It prefers to end
// between two ranks, since the order within one is not known.
func windowLength(ranked []*operation) int {
	n := min(len(ranked), windowOperations)
	for n < min(len(ranked), 2*windowOperations) && ranked[n].rank == ranked[n-1].rank {
		n++
	}
	return n
}
