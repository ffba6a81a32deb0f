package check

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/quote"
	"github.com/lockstepdb/lockstep/linearizability"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

// recheckTimeDefault bounds all rechecks of one history together, unless --budget has a time.
const recheckTimeDefault = 10 * time.Second

// flagHint returns advice that names a flag with which a history that has a violation would be
// linearizable, or "". It checks the history again, so that it never suggests a flag in vain.
func (s *settings) flagHint(ctx context.Context, c fileResult) string {
	first := slices.IndexFunc(c.Result.Keys, func(k verdict.KeyResult) bool { return k.Contradiction != nil })
	if first < 0 || c.History.Origin.AlwaysRevision { // such a store begins empty
		return ""
	}
	ctx, cancel := context.WithTimeout(ctx, cmp.Or(s.Budget.Time, recheckTimeDefault))
	defer cancel()
	h, why := *c.History, c.Result.Keys[first].Contradiction
	passes := func() bool {
		options := linearizability.Options{Steps: s.Budget.Steps, Workers: s.Workers, Tiers: s.Tiers}
		return ctx.Err() == nil && linearizability.Check(ctx, &h, options).Verdict == verdict.Linearizable
	}
	// The model mutex ignores fencing tokens, so it would hide a falling one.
	if h.Operations[0].Kind.Locks() && !slices.Contains(violationKinds(c.Result), verdict.FenceBackwards) {
		h.Operations = slices.Clone(h.Operations)
		for i := range h.Operations {
			h.Operations[i].Value, h.Operations[i].Revision = history.Absent, 0
		}
		if s.Model != "mutex" && passes() {
			return "if any client may release a lock, pass `--model mutex`: the history is then linearizable"
		}
	}
	for _, i := range why.Operations {
		h.Origin.Initial = possibleInitialValue(&h, i)
		if h.Origin.Initial.Present && passes() {
			value := quote.Word(h.Origin.Initial.Data)
			return "if every key starts as " + value + ", pass `--initial " + value + "`: the history is then linearizable"
		}
	}
	return ""
}

// possibleInitialValue returns the value that operation i found, unless an acknowledged write of
// its key preceded it. That spares most real violations the recheck.
func possibleInitialValue(h *history.History, i int32) history.Value {
	o := &h.Operations[i]
	for _, w := range h.Operations[:i] {
		if w.Key == o.Key && w.Writes() && w.Return < o.Invoke && !o.Stale {
			return history.Absent
		}
	}
	return cmp.Or(o.Observed, o.Condition.Value)
}
