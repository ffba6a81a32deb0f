package report

import (
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/linearizability"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

// The history is too long for the explainer's bisection, and has more concurrent reads than its
// sweep supports. Its writes of unknown outcome are all concurrent with the wrong read.
func TestReportsOfAnUnreducedViolation(t *testing.T) {
	const unknown, wrong = 70, 3001
	h := &history.History{}
	for i := range 4100 {
		o := history.Operation{Key: "k", Kind: history.Put, Outcome: history.Done, Invoke: int64(10 * i)}
		o.Return = o.Invoke + 5
		value := history.Of(strconv.Itoa(i / 2 % 3))
		switch {
		case i < unknown:
			o.Client, o.Value, o.Outcome, o.Return = int32(i+1), history.Of("lost"), history.Unknown, history.Forever
		case i < 2*unknown:
			o.Client, o.Kind, o.HasObserved, o.Return = int32(i+1), history.Get, true, 20*unknown-1
		case i%2 == 0:
			o.Value = value
		default:
			o.Kind, o.Observed, o.HasObserved = history.Get, value, true
		}
		h.Operations = append(h.Operations, o)
	}
	h.Operations[wrong].Observed = h.Operations[wrong-2].Observed
	options := linearizability.Options{Tiers: []verdict.Tier{verdict.Search}}
	c := Checked{History: h, Result: linearizability.Check(t.Context(), h, options)}

	x := c.Result.Keys[0].Contradiction
	require.Equal(t, &verdict.Stuck{Operation: wrong, Concurrent: unknown}, x.Stuck, x.Sentence)
	require.EqualValues(t, unknown-16, x.Operations[0], "the oldest writes are omitted")
	require.Regexp(t, `"stuck": {\s+"index": 3001,\s+"concurrent": 70\s`, jsonOf(t, c))
	page := htmlOf(t, c)
	has(t, page, "not a proof")
	has(t, page, "shown: 16 of 70.")
	require.Equal(t, 1, strings.Count(page, `<span class="badge">`))
	require.ElementsMatch(t, x.Operations, embedded(t, page).Cards[0].Operations)
}
