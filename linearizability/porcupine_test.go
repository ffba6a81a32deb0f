package linearizability

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/internal/testutil/short"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/internal/generate"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

func longHistory(seed uint64, revisions history.Revisions) *history.History {
	shape := generate.Shape{
		Operations: 3000, Keys: 2, Clients: 24, Gets: 5, Puts: 4, CompareValues: 1,
		Unknown: .03, Lost: .5, Late: .2, Distinct: true, Revisions: revisions,
	}
	if revisions == history.Contract {
		shape.Deletes, shape.CompareRevisions, shape.Existed, shape.Stale = 1, 1, 1, .2
	}
	return generate.History(seed, shape)
}

func TestPorcupineConfirmsLongHistories(t *testing.T) {
	for _, revisions := range []history.Revisions{history.NoRevisions, history.Hints, history.Contract} {
		t.Run(fmt.Sprint("revisions ", revisions), func(t *testing.T) {
			for seed := range short.Pick[uint64](2, 20) {
				h := longHistory(seed, revisions)
				r := Check(t.Context(), h, Options{Steps: 200_000})
				require.Equal(t, verdict.Linearizable, r.Verdict, "seed %d", seed)
				require.Equal(t, verdict.Confirmed, r.Porcupine, "seed %d", seed)
				require.Equal(t, r.Checked, r.Confirmed, "seed %d", seed)
				r = Check(t.Context(), generate.Mutate(seed, h), Options{Steps: 50_000})
				require.NotEqual(t, verdict.Disagreed, r.Porcupine, "seed %d", seed)
			}
		})
	}
}

// consult returns what results if the fast checker claims a verdict on a history of one key.
func consult(t *testing.T, h *history.History, claimed verdict.Verdict) verdict.KeyResult {
	k := keyCheck{checker: newChecker(t.Context(), h, Options{Steps: 10_000})}
	k.partitionCount, k.contractHolds, k.result.Verdict = 1, true, claimed
	k.consultPorcupine(partitions(h)[0])
	return k.result
}

func TestWrongVerdictOfTheFastCheckerIsNoticed(t *testing.T) {
	put := history.Operation{Kind: history.Put, Value: history.Of("v"), Outcome: history.Done, Return: 1, Revision: 100}
	emptyGet := history.Operation{Kind: history.Get, Outcome: history.Done, Invoke: 2, Return: 3, Revision: 100}
	h := &history.History{Origin: history.Origin{Revisions: history.Contract}, Operations: []history.Operation{put}}
	falseViolation := consult(t, h, verdict.Violation)
	h.Operations = append(h.Operations, emptyGet)
	falsePass := consult(t, h, verdict.Linearizable)
	for _, r := range []verdict.KeyResult{falseViolation, falsePass} {
		require.Equal(t, verdict.Disagreed, r.Porcupine)
		require.Equal(t, verdict.Undecided, r.Verdict)
		require.Contains(t, r.Reason, "the checker has a bug")
	}

	// With many writes of unknown outcome, the search without help does not end.
	h.Operations = nil
	for i := range 30 {
		h.Operations = append(h.Operations,
			history.Operation{Kind: history.Put, Value: history.Of(fmt.Sprint(i)), Return: history.Forever})
	}
	h.Operations = append(h.Operations, put, emptyGet)
	require.Equal(t, verdict.KeyResult{Verdict: verdict.Linearizable, Porcupine: verdict.Unconfirmed},
		consult(t, h, verdict.Linearizable))
	require.Equal(t, verdict.KeyResult{Verdict: verdict.Violation, Porcupine: verdict.BudgetEnded},
		consult(t, h, verdict.Violation))
}

// Results that omit their revision must not cost the confirmation, or make it quadratic.
func TestPorcupineConfirmsResultsWithoutRevisions(t *testing.T) {
	h := generate.History(1, generate.Shape{
		Operations: 5000, Clients: 24, Unknown: .3, Lost: .5, Distinct: true, Revisions: history.Contract,
	})
	for i := range h.Operations {
		if o := &h.Operations[i]; o.Kind == history.Get {
			o.Revision = 0
		}
	}
	r := Check(t.Context(), h, Options{Steps: 1})
	require.Equal(t, verdict.Linearizable, r.Verdict)
	require.Equal(t, verdict.Confirmed, r.Porcupine)
}
