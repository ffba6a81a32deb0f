package sim

import (
	"testing"

	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/sim/internal/model"
	"github.com/stretchr/testify/require"
)

// Without the log's hints the checker reaches no verdict on these seeds: they have many writes with
// unknown outcomes.
func TestTheLogDecidesHistories(t *testing.T) {
	for _, seed := range []uint64{4638970246, 4638970255, 4638970283, 4638970584, 4638970805} {
		r := Run(draw(t, seed, "standard"), Options{})
		require.Nil(t, r.Failure, "seed %d", seed)
		require.Zero(t, r.Probes[UndecidedProbe], "seed %d", seed)
	}
}

func TestGuess(t *testing.T) {
	clearing := func(outcome history.Outcome, revision uint64, deleted int64) history.Operation {
		return history.Operation{Kind: history.Transact, Outcome: outcome, Revision: revision,
			Transaction: &history.Transaction{
				Kind: history.Steps, Then: []history.Step{{Kind: history.Delete, Key: "k1", End: "k1("}},
				Results: []history.StepResult{{Deleted: deleted}}}}
	}
	remove := func(expected uint64) history.Operation {
		o := history.Operation{Kind: history.Delete, Key: "k1"}
		if expected > 0 {
			o.Condition = history.Condition{Kind: history.RevisionEquals, Revision: expected}
		}
		return o
	}
	put := func(value string) history.Operation {
		return history.Operation{Kind: history.Put, Key: "k1", Value: history.Of(value)}
	}
	one, two, gone := model.Change{Key: "k1", Value: "one"}, model.Change{Key: "k1", Value: "two"},
		model.Change{Key: "k1", Deleted: true}
	both := model.Change{Key: "k1", Value: "one", More: []model.Change{{Key: "k1'", Value: "one'"}}}
	for _, c := range []struct {
		name    string
		changes []model.Change
		ops     []history.Operation
		want    map[int]uint64
	}{
		{"a put is told by its value", []model.Change{one, two}, []history.Operation{put("two"), put("three")},
			map[int]uint64{0: 2}},
		{"a delete takes what no result has", []model.Change{one, gone}, []history.Operation{remove(0)},
			map[int]uint64{0: 2}},
		{"a condition holds at one place", []model.Change{one, gone, two, gone},
			[]history.Operation{remove(0), remove(1)}, map[int]uint64{1: 2, 0: 4}},
		{"a result that deleted nothing may share its revision", []model.Change{one, gone},
			[]history.Operation{clearing(history.Done, 2, 0), remove(0)}, map[int]uint64{1: 2}},
		{"a result that deleted has its revision", []model.Change{one, gone},
			[]history.Operation{clearing(history.Done, 2, 1), remove(0)}, map[int]uint64{}},
		{"a transaction would have deleted both keys", []model.Change{both, gone},
			[]history.Operation{clearing(history.Unknown, 0, 0), remove(0)}, map[int]uint64{1: 2}},
	} {
		w := &World{}
		w.checks.model.Changes, w.checks.model.KeyNames, w.history.h.Operations =
			c.changes, []string{"k1", "k1'"}, c.ops
		require.Equal(t, c.want, w.guessRevisions(), c.name)
	}
}
