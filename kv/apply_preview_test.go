package kv

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// Once AppliedForGets names an entry, gets return what they do after it, whatever else the entry
// holds.
func TestAPreviewIsTheOutcome(t *testing.T) {
	previews := 0
	rapid.Check(t, func(t *rapid.T) {
		var puts []*Command
		for _, key := range fewKeys {
			puts = append(puts, put(key, "v"))
		}
		large := transaction(opDelete(rapid.SampledFrom(fewKeys).Draw(t, "from"), "\x00"))
		commands := rapid.SliceOfN(rapid.SampledFrom([]*Command{
			large, puts[0], {Kind: Transaction, Txn: drawValidTxn(t, 1)},
		}), 1, 3).Draw(t, "commands")
		whole, _ := newVersion2Machine(t, Options{}, DefaultLimits())
		steps, _ := newVersion2Machine(t, Options{}, DefaultLimits())
		applyTimed(t, whole, 0, puts...)
		applyTimed(t, steps, 0, puts...)
		applyTimed(t, whole, 0, commands...)

		require.NoError(t, steps.Begin(whole.Applied(), AppendTimedBatch(nil, BatchID{}, 0, commands), nil))
		for done := false; !done; {
			if done, _, _ = steps.Continue(1); steps.AppliedForGets() < whole.Applied() {
				continue
			}
			if !done {
				previews++
			}
			for _, key := range fewKeys {
				want, wantRevision, _ := whole.Get([]byte(key))
				got, revision, _ := steps.Get([]byte(key))
				require.Equal(t, want, got, key)
				require.Equal(t, wantRevision, revision, key)
			}
		}
	})
	require.Positive(t, previews)
}

func TestNoPreviewIfALeaseEndsInTheSameEntry(t *testing.T) {
	m := newLeaseMachine(t, DefaultLimits())
	applyTimed(t, m, 0, grant(1, 10_000), leased("a", 1), put("k/1", "v"), put("k/2", "v"))
	for range 9 {
		applyTimed(t, m, 1000)
	}
	require.NoError(t, m.Begin(m.Applied()+1,
		AppendTimedBatch(nil, BatchID{}, 2000, []*Command{transaction(opDelete("k/", "k0"))}), nil))
	for done := false; !done; {
		done, _, _ = m.Continue(1)
		require.Equal(t, m.Applied(), m.AppliedForGets())
	}
	require.Zero(t, m.Stats().Keys)
}

// The state of the last transaction is still there when a later command pauses.
func TestNoPreviewOfARevocation(t *testing.T) {
	m := newLeaseMachine(t, DefaultLimits())
	applyTimed(t, m, 0, grant(1, 10_000), leased("a", 1), leased("b", 1), put("k/1", "v"))
	apply(t, m, transaction(opDelete("k/", "k0")))
	revoke := AppendTimedBatch(nil, BatchID{}, 0, []*Command{{Kind: RevokeLease, Lease: 1}})
	require.NoError(t, m.Begin(m.Applied()+1, revoke, nil))
	for done := false; !done; {
		done, _, _ = m.Continue(1)
		require.Equal(t, m.Applied(), m.AppliedForGets())
	}
	require.Zero(t, m.Stats().Keys)
}
