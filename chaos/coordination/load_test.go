package coordination

import (
	"testing"

	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/stretchr/testify/require"
)

func TestARunThatSawNothingDoesNotPass(t *testing.T) {
	r, _ := (&Load{final: true}).Check(&history.History{})
	for _, row := range r.Rows() {
		require.Equal(t, NotChecked, row.Verdict, row.Name)
	}
}

func TestEachLockMustBeTakenAfterHealing(t *testing.T) {
	l := &Load{final: true, healed: 2, report: Report{Locks: Locks{Accepted: 1}}}
	l.lastAcquireRequest[0], l.lastAcquireRequest[1] = 3, 1
	r, _ := l.Check(&history.History{})
	require.Equal(t, NotChecked, r.Locks.Verdict)
	require.Contains(t, r.Locks.Reason, "after healing")
	l.lastAcquireRequest[1] = 3
	r, _ = l.Check(&history.History{})
	require.Equal(t, Passed, r.Locks.Verdict)
}

func TestAMismatchFailsTheWatches(t *testing.T) {
	l := &Load{final: true}
	l.log.events = []event{created("a", "v", 1)}
	r, _ := l.Check(&history.History{Origin: history.Origin{Revisions: history.Contract},
		Operations: []history.Operation{
			{Kind: history.Put, Key: "a", Value: history.Of("v"), Invoke: 1, Return: history.Forever},
			{Kind: history.Get, Key: "a", Outcome: history.Done, Revision: 1, Invoke: 2, Return: 3},
		}})
	require.Equal(t, Failed, r.Watches.Verdict)
	require.True(t, r.Watches.Mismatch)
}
