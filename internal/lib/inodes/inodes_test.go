package inodes

import (
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyALackOfInodesIsCalledThat(t *testing.T) {
	require.True(t, areUsedUp(&syscall.Statfs_t{Files: 100, Bavail: 1000, Bsize: 4096}))
	for name, st := range map[string]syscall.Statfs_t{
		"one inode is free":      {Files: 100, Ffree: 1, Bavail: 1000, Bsize: 4096},
		"btrfs counts no inodes": {Bavail: 1000, Bsize: 4096},
		"a full XFS":             {Files: 100, Bavail: 5, Bsize: 4096},
	} {
		require.False(t, areUsedUp(&st), name)
	}
	for _, err := range []error{nil, syscall.ENOSPC, syscall.EDQUOT} {
		require.Equal(t, err, Explain(t.TempDir(), err))
	}
	require.ErrorIs(t, ErrUsedUp, syscall.ENOSPC)
}
