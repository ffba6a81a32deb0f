package peering

import (
	"io"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// The directory of a node that has lost its state would otherwise call for a replacement.
func TestAnUnfinishedRestoreIsNotReplaced(t *testing.T) {
	disk, want := vfs.NewMem(), storage.Identity{Cluster: "blue", Node: 1}
	require.NoError(t, storage.Create(disk, "/d", want))
	require.NoError(t, storage.MarkLost(disk, "/d"))
	require.ErrorIs(t, storage.GuardRestore(disk, "/d", func(vfs.FS) error {
		_, err := PrepareDirectory(disk, "/d", want, false)
		require.ErrorAs(t, err, new(*storage.UnfinishedRestoreError))
		require.Equal(t, CauseNone, Classify(err, nil))
		return io.ErrUnexpectedEOF
	}), io.ErrUnexpectedEOF)
	_, err := PrepareDirectory(disk, "/d", want, false)
	require.ErrorAs(t, err, new(*storage.UnfinishedRestoreError), "a restore that fails keeps its mark")
}
