package cluster

import (
	"bytes"
	"testing"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/stretchr/testify/require"
)

// The node writes its next entries over the room of the last ones. Should raft ever keep what it is
// given, this fails.
func TestRaftCopiesWhatIsProposed(t *testing.T) {
	node := soloNode(t)
	var entries [][]byte
	for i, value := range []string{"one", "two"} {
		e := node.Step(Event{
			Kind: EventPropose, ID: uint64(i + 1),
			Command: &kv.Command{Kind: kv.Put, Key: []byte("k"), Value: []byte(value)},
		})
		require.Len(t, e.Appends, 1)
		entries = append(entries, e.Appends[0].Entries[0].GetData())
		e = node.Step(Event{Kind: EventPersisted, ID: e.Appends[0].ID})
		require.Len(t, e.Replies, 1)
	}
	require.True(t, bytes.Contains(entries[0], []byte("one")), "the first entry still says %q", entries[0])
}

func TestASecondBatchWaitsUntilItIsAsLargeAsTheFirst(t *testing.T) {
	node := soloNode(t)
	var id uint64
	propose := func(commands int) []Append {
		var events []Event
		for range commands {
			id++
			put := &kv.Command{Kind: kv.Put, Key: []byte("k")}
			events = append(events, Event{Kind: EventPropose, ID: id, Command: put})
		}
		return node.Step(events...).Appends
	}
	require.Len(t, propose(3), 1)
	require.Empty(t, propose(2))
	second := propose(1)
	require.Len(t, second, 1)
	require.Len(t, node.Step(Event{Kind: EventPersisted, ID: second[0].ID}).Replies, 6)

	first := propose(3)[0].ID
	require.Empty(t, propose(1))
	e := node.Step(Event{Kind: EventPersisted, ID: first})
	require.Len(t, e.Replies, 3)
	require.Len(t, e.Appends, 1, "a smaller batch waits only while the other is in flight")
	require.Len(t, propose(1), 1, "single writes do not wait for each other")
}

// The node would otherwise answer a later write with that command's result.
func TestANodeStopsAtACommandOfItsEpochThatItDidNotPropose(t *testing.T) {
	s := newScenario(t, 1, nil)
	s.campaign(1)
	s.write(1, 1, "v", 1)
	s.nodes[1].disk.epoch--
	s.start(1)
	s.advanceTicks(electionTicks, 1)
	require.ErrorContains(t, s.nodes[1].node.failed, "answers command")
}
