package cluster

import (
	"fmt"
	"testing"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/stretchr/testify/require"
)

// A range of many keys is deleted over several Steps. Until the last one ranges have its keys, and no snapshot begins.
func TestALargeDeleteTakesSeveralSteps(t *testing.T) {
	node := soloNode(t)
	node.config.VersionMax, node.config.ApplyBytesMax, node.config.SnapshotEntries = 2, 100*applyKeyBytes, 1
	propose := func(id uint64, c *kv.Command) Effects {
		e := node.Step(Event{Kind: EventPropose, ID: id, Command: c})
		require.Len(t, e.Appends, 1)
		return node.Step(Event{Kind: EventPersisted, ID: e.Appends[0].ID})
	}
	var puts []kv.Op
	for i := range 1000 {
		puts = append(puts, kv.Op{Kind: kv.OpPut, Key: fmt.Appendf(nil, "k/%03d", i)})
	}
	e := propose(1, &kv.Command{Kind: kv.Transaction, Txn: &kv.Txn{Then: puts}})
	steps := 1
	for ; len(e.Replies) == 0; steps++ {
		require.True(t, e.More)
		e = node.Step()
	}
	require.Equal(t, 10, steps)
	if node.machine.Frozen() {
		node.Step(Event{Kind: EventSnapshotSaved, Index: node.machine.Applied(), Failed: true})
	}

	node.snapshots.retry = 0
	applied := node.machine.Applied()
	e = propose(2, &kv.Command{Kind: kv.Transaction, Txn: &kv.Txn{Then: []kv.Op{{Kind: kv.OpDelete, Key: []byte{0}, End: []byte{0}}}}})
	for steps = 1; len(e.Replies) == 0; steps++ {
		require.True(t, e.More)
		require.Nil(t, e.Snapshot)
		require.Equal(t, applied, node.machine.Applied())
		all, err := node.machine.Range(&kv.Range{Key: []byte{0}, End: []byte{0}})
		require.NoError(t, err)
		require.Len(t, all.Items, 1000)
		e = node.Step()
	}
	require.GreaterOrEqual(t, steps, 10)
	require.EqualValues(t, 1000, e.Replies[0].Result.Changed)
	_, _, found := node.machine.Get([]byte("k/999"))
	require.False(t, found)
	require.Equal(t, applied+1, node.machine.Applied())
}

func TestGetsDoNotWaitForALargeDelete(t *testing.T) {
	const fill, remove, later, get, list = 1, 2, 3, 4, 5
	node := soloNode(t)
	node.config.VersionMax = 2
	var puts []kv.Op
	for i := range 1000 {
		puts = append(puts, kv.Op{Kind: kv.OpPut, Key: fmt.Appendf(nil, "k/%03d", i)})
	}
	e := node.Step(Event{Kind: EventPropose, ID: fill, Command: &kv.Command{Kind: kv.Transaction, Txn: &kv.Txn{Then: puts}}})
	require.Len(t, node.Step(Event{Kind: EventPersisted, ID: e.Appends[0].ID}).Replies, 1)

	node.config.ApplyBytesMax = 100 * applyKeyBytes
	e = node.Step(
		Event{Kind: EventPropose, ID: remove, Command: &kv.Command{Kind: kv.Transaction, Txn: &kv.Txn{Then: []kv.Op{{Kind: kv.OpDelete, Key: []byte("k/001"), End: []byte{0}}}}}},
		Event{Kind: EventPropose, ID: later, Command: &kv.Command{Kind: kv.Put, Key: []byte("k/999")}})
	var answered []uint64
	step := func(events ...Event) {
		for _, a := range e.Appends {
			events = append(events, Event{Kind: EventPersisted, ID: a.ID})
		}
		e = node.Step(events...)
		for _, r := range e.Replies {
			require.Equal(t, Done, r.Outcome)
			answered = append(answered, r.ID)
		}
	}
	step()
	step()
	step(Event{Kind: EventRead, ID: list}, Event{Kind: EventGet, ID: get})
	require.Equal(t, []uint64{get}, answered)
	for key, want := range map[string]bool{"k/000": true, "k/001": false, "k/999": false} {
		_, revision, found := node.machine.Get([]byte(key))
		require.Equal(t, want, found, key)
		require.EqualValues(t, 2, revision)
	}
	for e.More || len(e.Appends) > 0 {
		step()
	}
	require.Equal(t, []uint64{get, remove, list, later}, answered)
}

// A Step that proposes applies twice, and both times count for one bound.
func TestAStepThatProposesWritesNoMoreKeys(t *testing.T) {
	node := soloNode(t)
	node.config.VersionMax, node.config.ApplyBytesMax = 2, 100*applyKeyBytes
	var puts []kv.Op
	for i := range 300 {
		puts = append(puts, kv.Op{Kind: kv.OpPut, Key: fmt.Appendf(nil, "k/%03d", i)})
	}
	e := node.Step(Event{Kind: EventPropose, ID: 1, Command: &kv.Command{Kind: kv.Transaction, Txn: &kv.Txn{Then: puts}}})
	node.Step(Event{Kind: EventPersisted, ID: e.Appends[0].ID})
	e = node.Step(Event{Kind: EventPropose, ID: 2, Command: &kv.Command{Kind: kv.Put, Key: []byte("other")}})
	require.Empty(t, e.Replies)
	require.Len(t, node.Step().Replies, 1)
}
