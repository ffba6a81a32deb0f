package storage

import (
	"path"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

const testReserve = 1 << 20

// newOldFiles fills the directory, and creates it first if it has no identity.
func newOldFiles(t *testing.T, fsys *vfs.Mem, keep bool) *OldFiles {
	fsys.SetCapacity(0)
	if _, err := Inspect(fsys, testDir); err != nil {
		require.NoError(t, Create(fsys, testDir, testIdentity))
	}
	fillStore(t, fsys, testDir)
	require.NoError(t, removeTempFiles(fsys, testDir))
	o := tinyOptions()
	o.DiskReserveBytes = testReserve
	return &OldFiles{FS: fsys, Dir: testDir, Options: o, Keep: keep}
}

func leaveFree(t *testing.T, fsys *vfs.Mem, bytes int64) {
	const plenty = 1 << 40
	fsys.SetCapacity(plenty)
	free, err := fsys.FreeBytes(testDir)
	require.NoError(t, err)
	fsys.SetCapacity(plenty - free + bytes)
}

func requireSets(t *testing.T, fsys vfs.FS, want ...string) {
	t.Helper()
	names, err := fsys.List(path.Join(testDir, replacedDir))
	require.NoError(t, err)
	require.ElementsMatch(t, want, names)
}

func TestOldFilesAreKeptWhileTheSuccessorHasRoom(t *testing.T) {
	fsys := vfs.NewMem()
	o := newOldFiles(t, fsys, false)
	size, need := setBytes(fsys, testDir), o.successorBytes(testDir)
	require.Less(t, need, testReserve+2*size)
	leaveFree(t, fsys, need)
	kept, deleted, err := o.SetAside()
	require.NoError(t, err)
	require.Empty(t, deleted)

	o = newOldFiles(t, fsys, false)
	leaveFree(t, fsys, need-1)
	_, deleted, err = o.SetAside()
	require.NoError(t, err)
	require.Equal(t, []DeletedSet{{kept, size, deleted[0].Reason}}, deleted)
	require.Contains(t, deleted[0].Reason, "the successor needs")
	requireSets(t, fsys, "2")

	o = newOldFiles(t, fsys, false)
	leaveFree(t, fsys, testReserve/2)
	o.KeepEarlier = true
	_, deleted, err = o.SetAside()
	require.NoError(t, err)
	require.Empty(t, deleted)
	requireSets(t, fsys, "2", "3")

	o = newOldFiles(t, fsys, false)
	leaveFree(t, fsys, testReserve/2)
	require.NoError(t, o.CheckRoom(), "a disk below the reserve prevents no replacement")
	kept, deleted, err = o.SetAside()
	require.NoError(t, err)
	require.Empty(t, kept)
	require.Len(t, deleted, 3)
	requireSets(t, fsys)
}

func TestAnOutdatedDirectoryIsNeverDeleted(t *testing.T) {
	base := vfs.NewMem()
	o := newOldFiles(t, base, true)
	want := ownFiles(t, base, testDir)
	leaveFree(t, base, testReserve)
	require.ErrorContains(t, o.CheckRoom(), "move the directory's contents to another disk")
	leaveFree(t, base, o.successorBytes(testDir))
	require.NoError(t, o.CheckRoom())

	for at, crashed := 1, true; crashed; at++ {
		fsys := base.Crash(func(int) int { return 1 })
		crashed = false
		fsys.SetHook(func(op vfs.Op) error {
			if crashed = crashed || op.N >= at; crashed {
				return syscall.EIO
			}
			return nil
		})
		_, _, _ = (&OldFiles{FS: fsys, Dir: testDir, Keep: true}).SetAside()
		fsys = fsys.Crash(func(int) int { return 0 })
		leaveFree(t, fsys, testReserve/2)
		_, err := Inspect(fsys, testDir) // without its identity, it no longer counts as outdated
		_, _, err = (&OldFiles{FS: fsys, Dir: testDir, Keep: err == nil}).SetAside()
		require.NoError(t, err)
		require.Equal(t, want, ownFiles(t, fsys, path.Join(testDir, "replaced/1")), "operation %d", at)
	}

	_, _, err := o.SetAside()
	require.NoError(t, err)
	for range replacedKeptMax + 1 {
		_, _, err = newOldFiles(t, base, false).SetAside()
		require.NoError(t, err)
	}
	requireSets(t, base, "1", "3", "4", "5")
}

func TestCheckRoom(t *testing.T) {
	fsys := vfs.NewMem()
	o := newOldFiles(t, fsys, false)
	want := ownFiles(t, fsys, testDir)
	leaveFree(t, fsys, 1)
	require.ErrorContains(t, o.CheckRoom(), "free some space")

	fsys.SetCapacity(0)
	temp := path.Join(testDir, logDir, segmentName(99)+tempSuffix)
	require.NoError(t, fsys.WriteFile(temp, make([]byte, probeFiles*probeFileBytes)))
	require.NoError(t, o.CheckRoom())
	_, err := fsys.ReadFile(temp)
	require.NoError(t, err, "with room, nothing is deleted")
	leaveFree(t, fsys, 1)
	require.NoError(t, o.CheckRoom(), "the temporary file makes room")

	o.FS = splitFS{fsys}
	require.ErrorContains(t, o.CheckRoom(), "free some space", "a log on another disk must be copied")
	o.FS = fsys
	fsys.SetHook(func(op vfs.Op) error {
		if op.Kind == vfs.OpCreate {
			return syscall.EDQUOT
		}
		return nil
	})
	require.ErrorIs(t, o.CheckRoom(), syscall.EDQUOT)
	fsys.SetHook(nil)
	require.NoError(t, o.CheckRoom())
	require.Equal(t, want, ownFiles(t, fsys, testDir))
	names, err := fsys.List(testDir)
	require.NoError(t, err)
	require.NotContains(t, names, probeName(0))
}

func TestAFailedRemovalOfOldFilesIsReported(t *testing.T) {
	fsys := vfs.NewMem()
	o := newOldFiles(t, fsys, false)
	leaveFree(t, fsys, testReserve/2)
	failOps(fsys, vfs.OpRemove, endName)
	_, _, err := o.SetAside()
	require.ErrorIs(t, err, syscall.EIO)
}
