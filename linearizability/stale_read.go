package linearizability

import (
	"fmt"
	"math"
	"slices"

	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

// checkStaleReads checks the stale reads of a key without using revisions. A stale read must return
// the initial value, or the value of a write that was invoked before the read returned: the key
// can't have held any other value by then. The rule is sound but weak: it does not check that the
// write took effect in time, or at all.
func (k *keyCheck) checkStaleReads(operations []int32) {
	var earliest map[history.Value]int64
	for _, i := range operations {
		o := &k.h.Operations[i]
		if !o.Stale || o.Outcome != history.Done {
			continue
		}
		if earliest == nil {
			var composed bool
			if earliest, composed = k.earliestWrites(operations); composed {
				if k.result.Verdict == verdict.Linearizable {
					k.delegate("only porcupine checks stale reads next to appends: record revisions, or a shorter run")
				}
				return
			}
		}
		if from, ok := earliest[o.Observed]; ok && from <= o.Return {
			continue
		}
		why := k.explainStaleRead(i, operations)
		k.result.Verdict, k.result.Tier, k.result.Contradiction = verdict.Violation, verdict.NoTier, &why
		k.result.Reason, k.result.Order = "", nil
		return
	}
}

func (c *checker) hasStaleReads(part history.Partition) bool {
	return slices.ContainsFunc(part.Operations, func(i int32) bool {
		return c.h.Operations[i].Stale && c.h.Operations[i].Outcome == history.Done
	})
}

// earliestWrites returns, for each value, the earliest time at which the key may have held it.
// composed is true if appends or transactions produce values that can't be enumerated.
func (k *keyCheck) earliestWrites(operations []int32) (earliest map[history.Value]int64, composed bool) {
	earliest = map[history.Value]int64{k.h.Origin.Initial: math.MinInt64}
	for _, i := range operations {
		o := &k.h.Operations[i]
		value := o.Value
		switch {
		case o.Kind == history.Get || o.Outcome == history.Refused || o.Outcome == history.ConditionFailed:
			continue
		case o.Kind == history.Append || o.Kind == history.Transact:
			return nil, true
		case o.Kind == history.Delete:
			value = history.Absent
		}
		if from, ok := earliest[value]; !ok || o.Invoke < from {
			earliest[value] = o.Invoke
		}
	}
	return earliest, false
}

// explainStaleRead describes an impossible stale read, together with the first write that would
// explain the read if it had taken effect or been invoked earlier.
func (k *keyCheck) explainStaleRead(read int32, operations []int32) verdict.Contradiction {
	o := &k.h.Operations[read]
	why := verdict.Contradiction{Kind: verdict.StaleReadImpossible, Operations: []int32{read}}
	what := fmt.Sprintf("stale get by %s returned %s", k.h.ClientName(o.Client), o.Observed)
	why.Sentence = what + ", which no client tried to write"
	if !o.Observed.Present {
		why.Sentence = what + ", but the key existed at first and no client tried to delete it"
	}
	for _, i := range operations {
		w := &k.h.Operations[i]
		if w.Kind == history.Get || (w.Kind == history.Delete) == o.Observed.Present || w.Value != o.Observed {
			continue
		}
		why.Operations = append(why.Operations, i)
		if i < read {
			why.Operations = []int32{i, read}
		}
		switch by := k.h.ClientName(w.Client); {
		case w.Outcome == history.Refused || w.Outcome == history.ConditionFailed:
			why.Sentence = fmt.Sprintf("%s, but the %s by %s that it came from had no effect (%s)",
				what, w.Call(), by, w.Result())
		default:
			why.Sentence = fmt.Sprintf("%s before %s asked for it (%s)", what, by, w.Call())
		}
		break
	}
	return why
}
