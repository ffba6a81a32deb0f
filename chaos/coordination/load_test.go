package coordination

import (
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/stretchr/testify/require"
)

func TestARunThatSawNothingDoesNotPass(t *testing.T) {
	r, _ := (&Load{final: true}).Check(&history.History{})
	for _, row := range r.Rows() {
		require.Equal(t, NotChecked, row.Verdict, row.Name)
	}
}

// completeLoad returns a load that has ended with all goals reached after the healing.
func completeLoad() *Load {
	l := &Load{final: true, healed: 2, log: changeLog{deleted: map[string]deletion{}}}
	for g := range goals {
		l.reached[g] = 3
	}
	return l
}

func TestEachKindOfCallMustSucceed(t *testing.T) {
	for g := range goals {
		for _, timedOut := range []bool{false, true} {
			l := completeLoad()
			l.reached[g], l.timedOut = 0, timedOut
			r, _ := l.Check(&history.History{})
			want := Findings{Verdict: NotChecked, Reason: goalReasons[min(g, lockAcquired)], Stalled: timedOut}
			require.Equal(t, want, *r.findingsOf(g))
		}
	}
}

func TestLeasesAreNotCheckedWithoutProbes(t *testing.T) {
	l := completeLoad()
	l.reached[leaderProbed] = 0
	l.leases = []lease{{ttl: time.Second, sent: time.Second, acked: time.Second, lastSeen: time.Hour}}
	r, _ := l.Check(&history.History{})
	require.Equal(t, NotChecked, r.Leases.Verdict)
	require.Contains(t, r.Rows()[1].Detail, "; not checked: late expiries without a steady leader (1)")
}

func TestEachLockMustBeTakenAfterHealing(t *testing.T) {
	l := completeLoad()
	r, _ := l.Check(&history.History{})
	require.Equal(t, Passed, r.Locks.Verdict)
	l.reached[lockAcquired+1] = 1
	r, _ = l.Check(&history.History{})
	require.Equal(t, NotChecked, r.Locks.Verdict)
	require.Contains(t, r.Locks.Reason, "after healing")
}

func TestAGapIsExpectedOnlyWithCompactions(t *testing.T) {
	for compactions, want := range map[bool]string{false: NotChecked, true: Passed} {
		l := completeLoad()
		l.o.Compactions = compactions
		l.log.skipTo(5)
		r, _ := l.Check(&history.History{})
		require.Equal(t, want, r.Watches.Verdict)
		require.Equal(t, Passed, r.Leases.Verdict)
	}
}

func TestOnlyARefusalThatNoFaultExplainsFails(t *testing.T) {
	for reason, fails := range map[client.Reason]bool{policy.ReasonInvalid: true, policy.ReasonTxnTooLarge: true,
		policy.ReasonDiskFull: false, policy.ReasonNoLeader: false, policy.ReasonOverloaded: false} {
		var f Findings
		(&Load{working: t.Context()}).checkError(&f, &client.RefusedError{Reason: reason})
		require.Equal(t, fails, len(f.Violations) == 1, reason)
		require.Equal(t, !fails, f.Skipped["failed calls"] == 1, reason)
	}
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
