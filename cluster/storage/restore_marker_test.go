package storage

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/internal/testutil/short"
)

var foundingIdentity = Identity{Cluster: "green", Node: 1}

// cutRestore restores, and cuts the power at the given call. It returns the disks that a crash may
// leave, or none if the restore has ended before that call.
func cutRestore(t *testing.T, fsys *vfs.Mem, at int) (crashed []*vfs.Mem) {
	cut := errors.New("no power")
	fsys.SetHook(func(vfs.Op) error {
		at--
		if at <= 0 {
			return cut
		}
		return nil
	})
	err := Restore(fsys, testDir, restoredIdentity, restoredMark, writeRestored)
	if err == nil {
		return nil
	}
	require.ErrorIs(t, err, cut)
	for _, kept := range []int{0, 1, 1 << 30} {
		crashed = append(crashed, fsys.Crash(func(n int) int { return min(kept, n-1) }))
	}
	return crashed
}

// The power fails at each call of a restore, and again at each call of its repetition.
func TestAnInterruptedRestoreIsRefusedAndCanBeRepeated(t *testing.T) {
	short.SkipRace(t, "computes in one goroutine")
	t.Parallel()
	states := 0
	var try func(fsys *vfs.Mem, cuts int)
	try = func(fsys *vfs.Mem, cuts int) {
		for at := 1; ; at++ {
			crashed := cutRestore(t, fsys.Crash(func(int) int { return 0 }), at)
			if crashed == nil {
				return
			}
			for _, after := range crashed {
				states++
				if _, err := Inspect(after, testDir); err != nil {
					require.ErrorAs(t, CheckRestoreFinished(after, testDir), new(*UnfinishedRestoreError))
					require.ErrorIs(t, Create(after, testDir, foundingIdentity), fs.ErrExist)
					if cuts > 1 {
						try(after, cuts-1)
					}
					require.NoError(t, Restore(after, testDir, restoredIdentity, restoredMark, writeRestored))
				}
				require.NoError(t, CheckRestoreFinished(after, testDir))
				names, err := after.List(path.Join(testDir, logDir))
				require.NoError(t, err)
				require.Equal(t, []string{segmentName(1)}, names)
				s, r := start(t, after, tinyOptions())
				require.Equal(t, restoredMark, r.Snapshot)
				require.NoError(t, s.Close())
			}
		}
	}
	try(vfs.NewMem(), 2)
	require.Greater(t, states, 100)
	t.Logf("%d states", states)
}

// pathsBelow returns the paths of all files and directories in dir.
func pathsBelow(t *testing.T, dir string) (paths []string) {
	require.NoError(t, filepath.WalkDir(dir, func(name string, _ fs.DirEntry, err error) error {
		paths = append(paths, name)
		return err
	}))
	return paths
}

func TestAFailedRestoreMarksEveryDirectoryWithoutData(t *testing.T) {
	t.Parallel()
	fsys := vfs.OS()
	used := func(dir string) error {
		require.NoError(t, Create(fsys, dir, testIdentity))
		fillStore(t, fsys, dir)
		return nil
	}
	lost := func(dir string) error { return errors.Join(Create(fsys, dir, foundingIdentity), MarkLost(fsys, dir)) }
	noIdentity := func(dir string) error { return errors.Join(used(dir), os.Remove(path.Join(dir, identityName))) }
	for name, c := range map[string]struct {
		prepare func(dir string) error
		marked  bool
	}{
		"absent":      {func(string) error { return nil }, true},
		"mount point": {func(dir string) error { return os.MkdirAll(dir+"/lost+found", 0o700) }, true},
		"interrupted": {func(dir string) error { return fsys.MkdirAll(path.Join(dir, logDir, restoreMarker)) }, true},
		"lost":        {lost, true},
		"unformed":    {func(dir string) error { return Create(fsys, dir, foundingIdentity) }, true},
		"restored": {func(dir string) error {
			return Restore(fsys, dir, restoredIdentity, restoredMark, writeRestored)
		}, false},
		"used":        {used, false},
		"no identity": {noIdentity, false},
	} {
		t.Run(name, func(t *testing.T) {
			top := t.TempDir()
			dir := filepath.Join(top, "parent", "node")
			require.NoError(t, c.prepare(dir))
			before := pathsBelow(t, top)
			err := GuardRestore(fsys, dir, func(vfs.FS) error {
				if !c.marked {
					require.Equal(t, before, pathsBelow(t, top))
					return io.ErrUnexpectedEOF
				}
				second := Restore(fsys, dir, restoredIdentity, restoredMark, writeRestored)
				require.ErrorAs(t, second, new(*vfs.LockedError))
				require.ErrorAs(t, CheckRestoreFinished(fsys, dir), new(*UnfinishedRestoreError))
				return io.ErrUnexpectedEOF
			})
			require.ErrorIs(t, err, io.ErrUnexpectedEOF)
			if c.marked {
				require.ErrorAs(t, CheckRestoreFinished(fsys, dir), new(*UnfinishedRestoreError))
			} else {
				require.Equal(t, before, pathsBelow(t, top))
			}
		})
	}
}

func TestARestoreThatFillsTheDiskStaysUnfinished(t *testing.T) {
	fsys := vfs.NewMem()
	fsys.SetCapacity(1)
	require.ErrorIs(t, Restore(fsys, testDir, restoredIdentity, restoredMark, writeRestored), syscall.ENOSPC)
	err := CheckRestoreFinished(fsys, testDir)
	require.ErrorAs(t, err, new(*UnfinishedRestoreError))
	require.False(t, IsDamage(err), "auto-replace would set it aside")
}

// A node's files may have been copied over an abandoned restore.
func TestTheMarkerLetsNoRestoreDeleteANodesLog(t *testing.T) {
	fsys := newDir(t)
	fillStore(t, fsys, testDir)
	require.NoError(t, fsys.MkdirAll(path.Join(testDir, logDir, restoreMarker)))
	require.NoError(t, fsys.Remove(path.Join(testDir, identityName)))
	before := ownFiles(t, fsys, testDir)
	require.ErrorIs(t, Restore(fsys, testDir, restoredIdentity, restoredMark, writeRestored), fs.ErrExist)
	require.NoError(t, CheckRestoreFinished(fsys, testDir))
	require.True(t, IsDamage(Create(fsys, testDir, testIdentity)))
	require.Equal(t, before, ownFiles(t, fsys, testDir))
}

// Earlier releases set no marker.
func TestAnEarlierReleasesInterruptedRestoreIsRefused(t *testing.T) {
	snapshot := path.Join(testDir, snapshotDir, snapshotName(restoredMark))
	with := func(name string) *vfs.Mem {
		fsys := vfs.NewMem()
		require.NoError(t, errors.Join(fsys.MkdirAll(path.Dir(name)), fsys.WriteFile(name, []byte("state"))))
		return fsys
	}
	fsys := with(snapshot + tempSuffix)
	require.ErrorAs(t, Create(fsys, testDir, foundingIdentity), new(*UnfinishedRestoreError))
	require.NoError(t, Restore(fsys, testDir, restoredIdentity, restoredMark, writeRestored))

	joining := foundingIdentity
	joining.Join = true
	require.NoError(t, Create(with(snapshot+tempSuffix), testDir, joining))

	// A complete snapshot may be all that is left of a node, so only the operator removes it.
	fsys = with(snapshot)
	require.ErrorContains(t, Create(fsys, testDir, foundingIdentity), "If a restore was interrupted")
	require.ErrorIs(t, Restore(fsys, testDir, restoredIdentity, restoredMark, writeRestored), fs.ErrExist)
	require.Len(t, ownFiles(t, fsys, testDir), 1)
}
