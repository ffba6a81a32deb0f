package oracle

import (
	"bytes"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/internal/testutil/seeds"
	"github.com/lockstepdb/lockstep/linearizability"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

var histories = flag.Uint64("histories", 3000, "how many histories to generate")

var fastTiers = []verdict.Tier{verdict.Witness, verdict.Zones, verdict.Search}

// checkers are tested apart, since together they would hide a wrong verdict as a disagreement.
var checkers = []struct {
	name  string
	tiers []verdict.Tier
}{
	{"both", nil},
	{"fast", fastTiers},
	{"porcupine", []verdict.Tier{verdict.Porcupine}},
}

func TestCheckerAgreesWithOracle(t *testing.T) {
	counts := map[string]int{}
	first := seeds.First(t, 1)
	for seed := first; seed < first+*histories; seed++ {
		compareWithOracle(t, seed, counts)
	}
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		t.Logf("%8d %s", counts[name], name)
	}
	require.Less(t, counts["both: undecided"], int(*histories)/1000+1)
}

func compareWithOracle(t *testing.T, seed uint64, counts map[string]int) {
	s := generate(seed)
	h, err := history.Read(bytes.NewReader(s.text))
	require.NoError(t, err, "seed %d:\n%s", seed, s.text)
	byKey := !slices.ContainsFunc(h.Operations, func(o history.Operation) bool { return o.Kind == history.Transact })
	hasStaleReads := slices.ContainsFunc(h.Operations, func(o history.Operation) bool { return o.Stale })
	// The format's page lists these limits of each checker alone.
	isPartial := map[string]bool{
		"fast":      byKey && hasStaleReads,
		"porcupine": byKey && h.KeyCount() > 1 && h.Origin.Revisions == history.Contract,
	}
	for _, c := range checkers {
		r := linearizability.Check(t.Context(), h,
			linearizability.Options{Tiers: c.tiers, Workers: 1, Certificates: seed%2 == 0})
		outcome := r.Verdict.String()
		falsePass := r.Verdict == verdict.Linearizable && !s.linearizable
		disagreed := slices.ContainsFunc(r.Keys,
			func(k verdict.KeyResult) bool { return k.Porcupine == verdict.Disagreed })
		switch {
		case r.Reason != "":
			outcome = "no operation is done"
		case falsePass && (s.mayPass || isPartial[c.name]):
			outcome = "passed, with a fault that the verdict does not cover"
		case falsePass, disagreed, r.Verdict == verdict.Violation && s.linearizable:
			outcome = "WRONG " + outcome
			t.Errorf("seed %d, %s: %s (falsified: %q)\n%s%s", seed, c.name, outcome, s.falsified, s.text, explain(r))
		}
		counts[c.name+": "+outcome]++
		if c.tiers == nil && r.Porcupine != "" {
			counts["confirmation: "+string(r.Porcupine)]++
		}
	}
}

func explain(r verdict.Result) string {
	text := fmt.Sprint(r.Contradictions)
	for _, k := range r.Keys {
		text += fmt.Sprintf("\n%s: %s by %s %s %v", k.Key, k.Verdict, k.Tier, k.Reason, k.Contradiction)
	}
	return text
}

// The fast checker declares some conflicts certain without a search, which is hardest among many
// writes of unknown outcome. So this test drops half of the results, and compares its verdicts with
// porcupine's exhaustive search.
func TestShortcutsAgreeWithExhaustiveSearch(t *testing.T) {
	first := seeds.First(t, 1)
	for seed := first; seed < first+*histories; seed++ {
		s := generate(seed)
		h, err := history.Read(bytes.NewReader(s.text))
		require.NoError(t, err)
		random := rand.New(rand.NewPCG(seed, 0))
		for i := range h.Operations {
			if o := &h.Operations[i]; o.Writes() && random.IntN(2) == 0 {
				dropResult(o)
			}
		}
		r := linearizability.Check(t.Context(), h, linearizability.Options{Workers: 1})
		if r.Porcupine == verdict.Disagreed || s.linearizable && r.Verdict == verdict.Violation {
			var text bytes.Buffer
			require.NoError(t, history.Write(&text, h))
			fast := linearizability.Check(t.Context(), h, linearizability.Options{Tiers: fastTiers})
			t.Errorf("seed %d: %s\n%s%s", seed, r.Verdict, &text, explain(fast))
		}
	}
}

func dropResult(o *history.Operation) {
	t := o.Transaction
	if t != nil {
		t = &history.Transaction{Kind: t.Kind, Compares: t.Compares, Then: t.Then, Else: t.Else, Revision: t.Revision}
	}
	*o = history.Operation{
		Client: o.Client, Kind: o.Kind, Key: o.Key, Value: o.Value, Condition: o.Condition, Transaction: t,
		Invoke: o.Invoke, Return: history.Forever,
	}
}
