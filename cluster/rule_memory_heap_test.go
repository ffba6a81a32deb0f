package cluster

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/kv"
)

func TestPutsWaitOnlyForADefragmentationThatCanHelp(t *testing.T) {
	f, put := newAlmostFull(t)
	full := Event{Kind: EventHeap, Index: 340_000, ID: 100_000}
	f.steps(1, full)
	require.True(t, f.MemoryUse().Short)
	require.Equal(t, ReasonNone, put(), "the store has left no hole")

	f.finish(f.proposal(deleteOf('a')), f.proposal(&kv.Command{Kind: kv.Delete, Key: []byte("b000")}))
	f.steps(1, Event{Kind: EventHeap, Index: 200_000, ID: 100_000})
	require.False(t, f.MemoryUse().Short)
	require.False(t, f.machine.Defragmenting())

	f.steps(1, full)
	require.Equal(t, ReasonOverloaded, put())
	require.Equal(t, ReasonNone, f.admit(&kv.Command{Kind: kv.Delete, Key: []byte("k")}, 0))
	f.finish()
	f.steps(1, full)
	require.Equal(t, ReasonNone, put(), "even if the pass has freed nothing")
}

func TestAppliedEntriesYieldToTheHeap(t *testing.T) {
	node := soloNode(t)
	node.config.MemoryLimit = 256 << 20
	after := func(retained uint64) uint64 {
		node.Step(Event{Kind: EventHeap, Index: retained})
		usual, _ := node.tailBounds()
		return usual.bytes >> 20
	}
	require.EqualValues(t, 8, after(20<<20))
	require.EqualValues(t, 2, after(200<<20))
	require.EqualValues(t, 8, after(20<<20))
	node.config.TailBytes = 64 << 20
	require.EqualValues(t, 8, after(200<<20), "the operator has chosen the bound")
}
