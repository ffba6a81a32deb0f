package storage

import (
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/stretchr/testify/require"
)

// A node that has lost entries must not vote after any later start.
func TestALogThatLacksAcknowledgedEntriesIsRefused(t *testing.T) {
	fsys := newDir(t)
	s, _ := start(t, fsys, tinyOptions())
	put(t, s, cluster.Append{HardState: cluster.HardState{Term: 1, Commit: 5}, Entries: entryRun(1, 5, 1), Sync: true})
	put(t, s, cluster.Append{HardState: cluster.HardState{Term: 1, Commit: 8}, Lost: true, Sync: true})
	// was on its way already
	put(t, s, cluster.Append{HardState: cluster.HardState{Term: 2, Commit: 5}, Sync: true})
	require.NoError(t, s.Close())
	for range 2 {
		s, err := Open(fsys, testDir, tinyOptions())
		require.NoError(t, err)
		_, err = s.Recover()
		var damage *CorruptionError
		require.ErrorAs(t, err, &damage)
		require.True(t, IsLostEntries(err))
		require.False(t, IsDamage(err))
		require.ErrorContains(t, err, "the log ends at entry 5, but the node had acknowledged all entries up to 8")
		require.NoError(t, s.Close())
	}
}

func TestTheReasonOfDamageDoesNotDecideItsKind(t *testing.T) {
	err := &CorruptionError{Reason: "the log ends at entry 5, but the node had acknowledged all entries up to 8"}
	require.True(t, IsDamage(err))
	require.False(t, IsLostEntries(err))
}

// An append that takes several frames must record the loss, too.
func TestALossIsRecordedByALargeAppend(t *testing.T) {
	fsys, options := newDir(t), tinyOptions()
	options.Knobs.FrameBytes = 1
	s, _ := start(t, fsys, options)
	put(t, s, cluster.Append{
		HardState: cluster.HardState{Term: 1, Commit: 8}, Entries: entryRun(1, 5, 1), Lost: true, Sync: true,
	})
	require.NoError(t, s.Close())
	s, err := Open(fsys, testDir, options)
	require.NoError(t, err)
	defer s.Close()
	_, err = s.Recover()
	require.ErrorContains(t, err, "the log ends at entry 5, but the node had acknowledged all entries up to 8")
}
