package linearizability

import (
	"fmt"
	"slices"

	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

// findUnwrittenValue looks for a result with a value that its key can't have held in any order: the
// value is not the initial one, and no put of it that may have taken effect was invoked before the
// result returned. It returns nil if there is none, and takes linear time. It ignores a key from
// its first append on, since appends combine values.
func findUnwrittenValue(h *history.History, partition []int32) *verdict.Contradiction {
	type keyValue struct{ key, value string }
	// The loop runs backwards, so that these maps keep the operation that was invoked first.
	attempted, written, appended := map[keyValue]int32{}, map[keyValue]int32{}, map[string]int64{}
	for _, i := range slices.Backward(partition) {
		o := &h.Operations[i]
		addPut := func(key, value string, mayTakeEffect bool) {
			attempted[keyValue{key, value}] = i
			if mayTakeEffect {
				written[keyValue{key, value}] = i
			}
		}
		switch t := o.Transaction; {
		case o.Kind == history.Put:
			addPut(o.Key, o.Value.Data, o.Writes())
		case o.Kind == history.Append && o.Writes():
			appended[o.Key] = o.Invoke
		case t != nil:
			mayRunAnyStep := o.Outcome != history.Refused && t.Failure == history.NoFailure && !hasResults(o)
			visitPuts(t.Then, t.Else, func(s history.Step) { addPut(s.Key, s.Value, mayRunAnyStep) })
			visitResults(o, func(s *history.Step, _ *history.StepResult) {
				if s.Kind == history.Put {
					addPut(s.Key, s.Value, true)
				}
			})
		}
	}
	for _, i := range partition {
		o := &h.Operations[i]
		for _, p := range observedValues(o) {
			put, isWritten := written[keyValue{p.Key, p.Value}]
			since, isAppended := appended[p.Key]
			isExplained := isWritten && h.Operations[put].Invoke <= o.Return || isAppended && since <= o.Return
			if isExplained || history.Of(p.Value) == h.Origin.Initial {
				continue
			}
			kind, reason, set := verdict.Phantom, "which no client wrote", []int32{i}
			if isWritten {
				kind, reason, set = verdict.FutureRead, "which was written only later", append(set, put)
			} else if attempt, ok := attempted[keyValue{p.Key, p.Value}]; ok {
				kind, reason, set = verdict.RefusedRead, "but no put of that value took effect", append(set, attempt)
			}
			slices.Sort(set)
			sentence := fmt.Sprintf("%s by %s returned %s, %s", h.Call(o), h.ClientName(o.Client), p, reason)
			return &verdict.Contradiction{Kind: kind, Operations: slices.Compact(set), Sentence: sentence}
		}
	}
	return nil
}

// observedValues returns the keys whose values appear in an operation's result.
func observedValues(o *history.Operation) []history.Pair {
	var pairs []history.Pair
	if wasExecuted(*o) && o.Observed.Present && (o.Kind == history.Get || o.HasObserved) {
		pairs = append(pairs, history.Pair{Key: o.Key, Value: o.Observed.Data})
	}
	visitResults(o, func(s *history.Step, r *history.StepResult) {
		if !s.KeysOnly {
			pairs = append(pairs, r.Pairs...)
		}
	})
	return pairs
}

// hasResults reports whether o is a transaction with the result of every step that it ran.
func hasResults(o *history.Operation) bool {
	t := o.Transaction
	return t != nil && wasExecuted(*o) && t.Answered && t.Failure == history.NoFailure && !t.ReadsUnavailable
}

// visitResults visits the steps that o ran, including nested ones, if hasResults(o) is true.
func visitResults(o *history.Operation, visit func(*history.Step, *history.StepResult)) {
	var walk func([]history.Step, []history.StepResult)
	walk = func(steps []history.Step, results []history.StepResult) {
		for i := range min(len(steps), len(results)) {
			switch s, r := &steps[i], &results[i]; {
			case s.Nested == nil:
				visit(s, r)
			case r.Succeeded:
				walk(s.Nested.Then, r.Results)
			default:
				walk(s.Nested.Else, r.Results)
			}
		}
	}
	if hasResults(o) {
		walk(o.Transaction.Ran(), o.Transaction.Results)
	}
}

// visitPuts visits the puts in both branches of a transaction, including nested ones.
func visitPuts(then, otherwise []history.Step, visit func(history.Step)) {
	for _, s := range slices.Concat(then, otherwise) {
		if s.Nested != nil {
			visitPuts(s.Nested.Then, s.Nested.Else, visit)
		} else if s.Kind == history.Put {
			visit(s)
		}
	}
}
