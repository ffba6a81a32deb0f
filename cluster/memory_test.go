package cluster

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/kv"
)

func TestWritesDoNotOutrunASnapshot(t *testing.T) {
	node := soloNode(t)
	node.config.MemoryLimit, node.config.SnapshotBytes = 1000_000, 100_000
	node.config.TailBytes = 1 // it is a restart that would need the memory
	id := uint64(0)
	write := func(c kv.Command) (reason Reason) {
		id++
		e := node.Step(Event{Kind: EventPropose, ID: id, Command: &c})
		if len(e.Appends) > 0 {
			e = node.Step(Event{Kind: EventPersisted, ID: e.Appends[0].ID})
		}
		return e.Replies[0].Reason
	}
	put := kv.Command{Kind: kv.Put, Key: []byte("k"), Value: make([]byte, 50_000)}
	for range 13 { // with the store and the buffers, that is four fifths of the memory
		require.Equal(t, ReasonNone, write(put))
	}
	require.Equal(t, ReasonOverloaded, write(put))
	require.False(t, node.takesEntries(), "nor does a follower take more")
	require.Equal(t, ReasonNone, write(kv.Command{Kind: kv.Delete, Key: []byte("other")}))

	node.Step(Event{Kind: EventSnapshotSaved, Index: node.snapshots.saving.mark.Index})
	require.Equal(t, ReasonNone, write(put))
}

// newAlmostFull has 200 KB of keys in 350 KB of memory, and keeps no history and no entries.
func newAlmostFull(t *testing.T) (f *filled, put func() Reason) {
	f = newFilled(t)
	f.config.TailEntries, f.config.MaintainSteps = 1, 1
	limits := kv.DefaultLimits()
	limits.HistoryBytes = 0
	f.finish(f.proposal(&kv.Command{Kind: kv.SetLimits, Limits: &limits}))
	f.config.MemoryLimit = 350_000
	return f, func() Reason {
		return f.admit(&kv.Command{Kind: kv.Put, Key: []byte("k")}, kv.ItemOverheadBytes)
	}
}

func TestWritesWaitUntilDeletedKeysAreFreed(t *testing.T) {
	f, put := newAlmostFull(t)
	require.Equal(t, ReasonNone, put())
	f.steps(1, f.proposal(deleteOf('a')), f.proposal(&kv.Command{Kind: kv.Delete, Key: []byte("b000")}))
	for f.replies[f.id].Outcome != Done {
		f.steps(1)
	}
	require.Equal(t, ReasonOverloaded, put())
	require.False(t, f.takesEntries())
	f.finish()
	require.Equal(t, ReasonNone, put())
}

func TestWritesWaitWhileABackupKeepsDeletedKeys(t *testing.T) {
	f, put := newAlmostFull(t)
	f.steps(1, Event{Kind: EventBackup, ID: 1000})
	f.finish(f.proposal(deleteOf('a')), f.proposal(&kv.Command{Kind: kv.Delete, Key: []byte("b000")}))
	require.Equal(t, ReasonOverloaded, put())
	f.finish(Event{Kind: EventBackupWritten})
	require.Equal(t, ReasonNone, put())
}

func TestAFullNodeQueuesLittle(t *testing.T) {
	f, _ := newAlmostFull(t)
	var puts []Event
	for i := range 20 {
		put := &kv.Command{Kind: kv.Put, Key: fmt.Append(nil, i), Value: make([]byte, 1000)}
		puts = append(puts, f.proposal(put))
	}
	f.finish(puts...)
	require.Equal(t, Done, f.replies[puts[10].ID].Outcome, "a 32nd of the memory")
	require.Equal(t, ReasonOverloaded, f.replies[puts[11].ID].Reason)
}
