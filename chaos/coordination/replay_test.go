package coordination

import (
	"testing"

	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/stretchr/testify/require"
)

func TestTheLogMustBeWhatWasWritten(t *testing.T) {
	h := &history.History{Operations: []history.Operation{
		{Kind: history.Put, Key: "a", Value: history.Of("acknowledged"), Outcome: history.Done, Revision: 1,
			Invoke: 1, Return: 2},
		{Kind: history.Put, Key: "b", Value: history.Of("unknown"), Invoke: 3, Return: history.Forever},
		{Kind: history.Put, Key: "b", Value: history.Of("refused"), Outcome: history.Refused, Invoke: 3, Return: 4},
		{Kind: history.Put, Key: "b", Value: history.Of("conditional"),
			Condition: history.Condition{Kind: history.MustExist}, Invoke: 3, Return: history.Forever},
		{Kind: history.Transact, Outcome: history.Done, Revision: 4, Invoke: 5, Return: 6,
			Transaction: &history.Transaction{Kind: history.Steps,
				Then: []history.Step{{Kind: history.Delete, Key: "a", End: "c"}}, Answered: true, Succeeded: true,
				Results: []history.StepResult{{Deleted: 2}}}},
		{Kind: history.Put, Key: "b", Value: history.Of("later"), Invoke: 7, Return: history.Forever},
	}}
	a, b, own := created("a", "acknowledged", 1), created("b", "unknown", 2), created(ownPrefix+"x", "", 3)
	p := newReplay(h, []event{a, b, own, deleteOf(a, 4), deleteOf(b, 4)}, 0)
	require.NoError(t, p.run(true))
	require.Equal(t, map[int]uint64{1: 2}, p.guess)
	require.Equal(t, 3, p.compared)
	require.NoError(t, newReplay(h, []event{a}, 0).run(false), "a run that was cut short")

	const unexplained = "no recorded write explains"
	for name, c := range map[string]struct {
		events []event
		want   string
	}{
		"wrong value":        {[]event{created("a", "x", 1)}, "wrong value"},
		"refused":            {[]event{a, created("b", "refused", 2)}, unexplained},
		"failed condition":   {[]event{a, created("b", "conditional", 2)}, unexplained},
		"before it was sent": {[]event{a, created("b", "later", 2)}, unexplained},
		"phantom delete":     {[]event{a, deleteOf(a, 2)}, unexplained},
		"applied twice": {[]event{a, b, own, deleteOf(a, 4), deleteOf(b, 4), created("b", "unknown", 5)},
			unexplained},
		"half a revision": {[]event{a, b, own, deleteOf(a, 4)}, "missed the delete of b"},
		"the last write":  {[]event{a, b, own}, "acknowledged at revision 4"},
	} {
		requireFinding(t, c.want, newReplay(h, c.events, 0).run(true), name)
	}
}

func TestEachDeleteOfUnknownOutcomeExplainsOneRevision(t *testing.T) {
	const offset = 1
	h := &history.History{Operations: []history.Operation{
		{Kind: history.Delete, Key: "a", Condition: history.Condition{
			Kind: history.RevisionEquals, Revision: 1 + offset,
		}, Return: history.Forever},
		{Kind: history.Delete, Key: "a", Return: history.Forever},
	}}
	var events []event
	for at := uint64(1); at < 6; at += 2 {
		h.Operations = append(h.Operations,
			history.Operation{
				Kind: history.Put, Key: "a", Value: history.Of("v"), Outcome: history.Done, Revision: at + offset,
			})
		events = append(events, created("a", "v", at), deleteOf(created("a", "v", at), at+1))
	}
	p := newReplay(h, events, offset)
	require.ErrorContains(t, p.run(true), "the delete of a at revision 6, which no recorded write explains")
	require.Equal(t, map[int]uint64{0: 2 + offset, 1: 4 + offset}, p.guess)
}

// Each of these histories is linearizable, and each event has its write.
func TestResultsMustFitTheLog(t *testing.T) {
	a := created("a", "v", 1)
	put := history.Operation{
		Kind: history.Put, Key: "a", Value: history.Of("v"), Outcome: history.Done, Revision: 1, Invoke: 1, Return: 2,
	}
	lost := history.Operation{Kind: history.Delete, Key: "a", Invoke: 4, Return: history.Forever}
	absent := history.Operation{Kind: history.Get, Key: "a", Outcome: history.Done, Revision: 2, Invoke: 7, Return: 8}
	present := absent
	present.Observed = put.Value
	retried := history.Operation{Kind: history.Transact, Outcome: history.Done, Revision: 2, Invoke: 3, Return: 6,
		Transaction: &history.Transaction{Kind: history.Steps,
			Compares: []history.Compare{{Key: "a", Target: history.Version, Relation: history.Greater}},
			Then:     []history.Step{{Kind: history.Delete, Key: "a"}}, Answered: true, Succeeded: true,
			ReadsUnavailable: true}}
	deleted, kept := []event{a, deleteOf(a, 2)}, []event{a, created(ownPrefix+"x", "", 2)}
	for name, c := range map[string]struct {
		operations []history.Operation
		events     []event
		want       string
	}{
		"both saw the delete":         {[]history.Operation{put, lost, absent}, deleted, ""},
		"neither did":                 {[]history.Operation{put, lost, present}, kept, ""},
		"only the watcher did":        {[]history.Operation{put, lost, present}, deleted, "contradicts"},
		"only the reader did":         {[]history.Operation{put, lost, absent}, kept, "contradicts"},
		"after the log's end":         {[]history.Operation{put, lost, absent}, []event{a}, ""},
		"the wrong delete is guessed": {[]history.Operation{put, retried, lost, absent}, deleted, ""},
	} {
		p := newReplay(&history.History{Operations: c.operations}, c.events, 0)
		require.NoError(t, p.run(true), name)
		requireFinding(t, c.want, p.checkResults(), name)
	}
}

func TestAReadIsCompactedOnlyBelowTheFloor(t *testing.T) {
	p := newReplay(&history.History{Operations: []history.Operation{{Kind: history.Transact, Outcome: history.Done,
		Transaction: &history.Transaction{Kind: history.Steps, Answered: true, Failure: history.Compacted,
			Then: []history.Step{{Kind: history.Get, Key: "a", Revision: 5}}}}}}, nil, 0)
	require.ErrorContains(t, p.checkCompactedReads(5), "refused as compacted")
	require.NoError(t, p.checkCompactedReads(6))
	require.NoError(t, p.checkCompactedReads(unknownRevision))
}
