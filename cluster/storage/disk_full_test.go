package storage

import (
	"path"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// Who makes a directory on a full disk reads that it is full, and where. The same directory can be
// made once there is room.
func TestMakingADirectoryOnAFullDisk(t *testing.T) {
	for name, create := range map[string]func(vfs.FS) error{
		"first start": func(f vfs.FS) error { return Create(f, testDir, testIdentity) },
		"restore": func(f vfs.FS) error {
			return Restore(f, testDir, restoredIdentity, restoredMark, writeRestored)
		},
	} {
		t.Run(name, func(t *testing.T) {
			fsys := vfs.NewMem()
			fsys.SetCapacity(1)
			err := create(fsys)
			require.ErrorIs(t, err, syscall.ENOSPC)
			require.ErrorContains(t, err, "the disk is full")
			require.ErrorContains(t, err, path.Clean(testDir)+"/")
			require.NotContains(t, err.Error(), "no more writes")
			fsys.SetCapacity(0)
			require.NoError(t, create(fsys))
		})
	}
}
