package cluster

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// TestASnapshotThatHasRoomNowDoesNotWait: after a failed save the next one waits, unless the driver
// says that it failed for want of disk, and now fits.
func TestASnapshotThatHasRoomNowDoesNotWait(t *testing.T) {
	s := newScenario(t, 1, nil)
	s.campaign(1)
	s.put(1, 1, "v")
	s.settleAll()
	a := s.nodes[1]
	index := a.node.machine.Applied()
	s.step(1, Event{Kind: EventSnapshotWanted, Index: index})
	require.NotNil(t, a.snapshot)
	a.snapshot = nil
	s.step(1, Event{Kind: EventSnapshotSaved, Failed: true})
	s.step(1, Event{Kind: EventSnapshotWanted, Index: index})
	require.Nil(t, a.snapshot, "it waits")
	s.step(1, Event{Kind: EventSnapshotWanted, Index: index, Failed: true})
	require.NotNil(t, a.snapshot)
	s.saveSnapshot(1)
	s.step(1, Event{Kind: EventSnapshotWanted, Index: index, Failed: true})
	require.Nil(t, a.snapshot, "there is one")
}

// TestAnUnreadableSnapshotIsReplaced: also on an idle cluster, where the new one has the same
// index. A disk that reads nothing back is not written to all the time.
func TestAnUnreadableSnapshotIsReplaced(t *testing.T) {
	s := newScenario(t, 1, func(c *Config) { c.SnapshotRetryTicks = 10 })
	s.campaign(1)
	s.put(1, 1, "v")
	s.settleAll()
	a := s.nodes[1]
	index := a.node.machine.Applied()
	s.step(1, Event{Kind: EventSnapshotWanted, Index: index})
	s.saveSnapshot(1)

	s.step(1, Event{Kind: EventSnapshotUnreadable, Index: index - 1})
	require.Nil(t, a.snapshot, "a newer one has taken its place")
	s.step(1, Event{Kind: EventSnapshotUnreadable, Index: index}, Event{Kind: EventSnapshotUnreadable, Index: index})
	require.NotNil(t, a.snapshot)
	require.Equal(t, index, a.snapshot.Meta().Index)
	s.saveSnapshot(1)
	for written := 1; written < 4; written++ {
		s.step(1, Event{Kind: EventSnapshotUnreadable, Index: index})
		ticks := 0
		for ; a.snapshot == nil; ticks++ {
			require.Less(t, ticks, 2*a.config.SnapshotRetryTicks)
			s.tickOnce(1)
		}
		require.GreaterOrEqual(t, ticks, a.config.SnapshotRetryTicks-1)
		s.saveSnapshot(1)
	}
	require.Equal(t, index, a.node.log.snapshot.Index)
}
