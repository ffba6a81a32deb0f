package storage

import (
	"fmt"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/stretchr/testify/require"
)

func overwrite(t *testing.T, fsys *vfs.Mem, name, with string) {
	b, err := fsys.ReadFile(with)
	require.NoError(t, err)
	require.NoError(t, fsys.WriteFile(name, b))
}

func TestASegmentUnderTheNameOfAnotherIsRefused(t *testing.T) {
	fsys, names := writeSegments(t)
	overwrite(t, fsys, names[len(names)-1], names[0])
	require.ErrorAs(t, recoverError(t, fsys, tinyOptions()), new(*CorruptionError))
}

// The dump predicts this recovery, too.
func TestASnapshotUnderTheNameOfAnotherIsPassedOver(t *testing.T) {
	fsys, _ := writeSegments(t)
	s, _ := start(t, fsys, tinyOptions())
	older, newer := cluster.SnapshotMark{Index: 40, Term: 1}, cluster.SnapshotMark{Index: 70, Term: 1}
	snapshotAt(t, s, older.Index, 1)
	snapshotAt(t, s, newer.Index, 1)
	require.NoError(t, s.Close())
	overwrite(t, fsys, s.snapshotPath(newer), s.snapshotPath(older))
	var dump strings.Builder
	require.NoError(t, Dump(fsys, testDir, &dump, DumpOptions{}))

	s, r := start(t, fsys, tinyOptions())
	defer s.Close()
	require.Equal(t, older, r.Snapshot)
	require.Len(t, r.SnapshotsRejected, 1)
	h := r.HardState
	require.Contains(t, dump.String(), fmt.Sprintf("term %d vote %d commit %d; snapshot 40/1;", h.Term, h.Vote, h.Commit))
}
