package cluster

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestBackupsAndSnapshotsTakeTurns(t *testing.T) {
	s := newScenario(t, 1, func(c *Config) { c.SnapshotEntries = 1000 })
	s.campaign(1)
	s.put(1, 1, "v")
	s.settleAll()
	n := s.nodes[1].node
	both := []Event{{Kind: EventBackup, ID: 7}, {Kind: EventSnapshotWanted, Index: n.machine.Applied()}}
	frozen := func(events ...Event) []bool {
		e := n.Step(append(events, both...)...)
		return []bool{e.Backup != nil, e.Snapshot != nil}
	}
	require.Equal(t, []bool{true, false}, frozen())
	require.Equal(t, []bool{false, false}, frozen(), "one at a time")
	require.Equal(t, []bool{false, true}, frozen(Event{Kind: EventBackupWritten}))
	require.Zero(t, n.Snapshot(), "a backup is no snapshot of the node")
	require.Equal(t, []bool{true, false}, frozen(Event{Kind: EventSnapshotSaved, Failed: true}))
}
