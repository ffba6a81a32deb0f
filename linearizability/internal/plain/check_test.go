package plain

import (
	"context"
	"go/build"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

const puts = 3 * windowOperations

// sequence returns a history in which put i has the revision i and lasts from 10*i to 10*i+5,
// together with other operations.
func sequence(others ...history.Operation) (*history.History, []int32) {
	h := &history.History{Origin: history.Origin{Revisions: history.Contract}, Operations: others}
	for i := int64(1); i <= puts; i++ {
		h.Operations = append(h.Operations, history.Operation{
			Kind: history.Put, Value: history.Of(strconv.FormatInt(i, 10)), Outcome: history.Done,
			Revision: uint64(i), Invoke: 10 * i, Return: 10*i + 5,
		})
	}
	h.Sort()
	return h, h.Partitions()[0].Operations
}

// A read during one put may see that put or the one before, wherever the windows end.
func TestWindowsKeepRealTime(t *testing.T) {
	const cut = windowOperations - overlapOperations
	places := []int{1, cut - 1, cut, cut + 1, windowOperations, windowOperations + 1, puts}
	for _, during := range places {
		for _, seen := range places {
			for variant := range 4 {
				get := history.Operation{
					Kind: history.Get, Outcome: history.Done, Observed: history.Of(strconv.Itoa(seen)),
					Invoke: int64(10*during + 1), Return: int64(10*during + 2),
					Stale: variant >= 2, Revision: uint64(seen * (variant % 2)),
				}
				want := Rejected
				if seen <= during && (get.Stale || seen >= during-1) {
					want = Accepted
				}
				h, all := sequence(get)
				require.Equal(t, want, Check(t.Context(), h, all, &Help{}, 1e6).Outcome, "%+v", get)
			}
		}
	}
}

func TestWrongHelpCausesNoPass(t *testing.T) {
	h, all := sequence(history.Operation{
		Kind: history.Get, Outcome: history.Done, Observed: history.Of("1"), Invoke: 1e6, Return: 1e6,
	})
	h.Origin.Revisions = history.NoRevisions
	for name, order := range map[string][]int32{
		"as invoked":        all,
		"without the read":  all[:puts],
		"against real time": append([]int32{0, puts}, all[1:puts]...),
	} {
		require.Equal(t, Rejected, Check(t.Context(), h, all, &Help{Order: order}, 1e6).Outcome, name)
	}
}

func TestEndedBudgetIsNoRejection(t *testing.T) {
	h, all := sequence()
	require.Equal(t, BudgetEnded, Check(t.Context(), h, all, nil, 10).Outcome)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	require.Equal(t, BudgetEnded, Check(ctx, h, all, nil, 1e6).Outcome)
}

func TestSharesNoCodeWithTheFastChecker(t *testing.T) {
	p, err := build.ImportDir(".", 0)
	require.NoError(t, err)
	for _, path := range p.Imports {
		require.True(t, !strings.Contains(path, "lockstep") || strings.HasSuffix(path, "/history"), path)
	}
}

func TestManyPossibleInitialRevisionsEndTheBudget(t *testing.T) {
	h, all := sequence()
	h.Origin.Initial = history.Of("0")
	for i := range h.Operations {
		o := &h.Operations[i]
		o.Kind, o.Observed, o.KeyRevision, o.Revision = history.Get, h.Origin.Initial, o.Revision, 0
	}
	s := &search{input: newInput(h, all), ctx: t.Context(), stepsMax: 1000}
	require.Len(t, s.initialStates(), 1)
	require.Equal(t, BudgetEnded, Check(t.Context(), h, all, nil, 1000).Outcome)
}
