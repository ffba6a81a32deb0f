package storage

import (
	"errors"
	"io/fs"
	"math/rand/v2"
	"os"
	"path"
	"strings"
	"syscall"
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/internal/testutil/short"
	"github.com/stretchr/testify/require"
)

// fillStore gives an existing directory several segments, a snapshot, and the markers that stored
// directories have.
func fillStore(t *testing.T, fsys vfs.FS, dir string) {
	s, err := Open(fsys, dir, tinyOptions())
	require.NoError(t, err)
	_, err = s.Recover()
	require.NoError(t, err)
	require.NoError(t, createMarker(fsys, dir+"/FOUNDED-4"))
	require.NoError(t, createMarker(fsys, dir+"/FOUNDERS-4"))
	put(t, s, cluster.Append{HardState: cluster.HardState{Term: 1, Commit: 5}, Entries: entryRun(1, 5, 1), Sync: true})
	for i := uint64(6); i < 40; i++ {
		put(t, s, synced(entryRun(i, i, 1)))
	}
	snapshotAt(t, s, 5, 1)
	require.NoError(t, s.Seal())
	require.NoError(t, s.Close())
}

// ownFiles returns the contents of the store's files in dir, except for temporary ones.
func ownFiles(t *testing.T, fsys *vfs.Mem, dir string) map[string]string {
	names, err := listOwnFiles(fsys, dir)
	require.NoError(t, err)
	files := map[string]string{}
	for _, name := range names {
		b, err := fsys.ReadFile(path.Join(dir, name))
		require.NoError(t, err)
		if !strings.HasSuffix(name, tempSuffix) {
			files[name] = string(b)
		}
	}
	return files
}

func setAside(t *testing.T, fsys vfs.FS) string {
	kept, err := SetAside(fsys, testDir)
	require.NoError(t, err)
	return kept
}

func requireMarked(t *testing.T, fsys vfs.FS, want bool) {
	t.Helper()
	marked, err := IsMarkedLost(fsys, testDir)
	require.NoError(t, err)
	require.Equal(t, want, marked)
}

// splitFS refuses to rename between directories, as if each were another file system.
type splitFS struct{ *vfs.Mem }

func (f splitFS) Rename(from, to string) error {
	if path.Dir(from) != path.Dir(to) {
		return syscall.EXDEV
	}
	return f.Mem.Rename(from, to)
}

func TestSetAsideSurvivesACrashAtEveryOperation(t *testing.T) {
	short.SkipRace(t, "computes in one goroutine")
	base := newDir(t)
	for range replacedKeptMax { // so that the oldest is deleted
		fillStore(t, base, testDir)
		setAside(t, base)
		require.NoError(t, Create(base, testDir, testIdentity))
	}
	fillStore(t, base, testDir)
	foreign := []string{"notes.txt", "lost+found/1", "log/0000000000000002.seg.bak", "FOUNDED-x", "replaced/notes"}
	for _, name := range append(foreign, "log/00000000000000ff.seg.tmp") {
		require.NoError(t, base.MkdirAll(path.Dir(path.Join(testDir, name))))
		require.NoError(t, base.WriteFile(path.Join(testDir, name), []byte("x")))
	}
	want := ownFiles(t, base, testDir)
	wraps := []func(*vfs.Mem) vfs.FS{
		func(m *vfs.Mem) vfs.FS { return m }, func(m *vfs.Mem) vfs.FS { return splitFS{m} },
	}
	for _, wrap := range wraps {
		for at, crashed := 1, true; crashed; at++ {
			m := base.Crash(func(n int) int { return 1 })
			crashed = false
			m.SetHook(func(op vfs.Op) error {
				if crashed = crashed || op.N >= at; crashed {
					return syscall.EIO
				}
				return nil
			})
			_, _ = SetAside(wrap(m), testDir)
			m.SetHook(nil)
			// The last of these is a process that exits without a power loss.
			for _, after := range []*vfs.Mem{m.Crash(func(int) int { return 0 }), m.Crash(func(int) int { return 1 }),
				m.Crash(rand.New(rand.NewPCG(uint64(at), 0)).IntN), m} {
				left := ownFiles(t, after, testDir)
				if _, err := Inspect(after, testDir); err == nil {
					require.Equal(t, want, left, "operation %d: a partial store opens", at)
				} else if len(left) > 0 {
					require.True(t, IsDamage(Create(after, testDir, testIdentity)), "operation %d", at)
				}
				setAside(t, wrap(after))
				after = after.Crash(func(int) int { return 0 })
				require.Equal(t, want, ownFiles(t, after, path.Join(testDir, "replaced/4")), "operation %d", at)
				require.Empty(t, ownFiles(t, after, testDir))
				names, err := after.List(path.Join(testDir, replacedDir))
				require.NoError(t, err)
				require.Equal(t, []string{"2", "3", "4", "notes"}, names, "operation %d", at)
				require.NoError(t, Create(after, testDir, testIdentity))
				requireMarked(t, after, true)
				for _, name := range foreign {
					_, err := after.ReadFile(path.Join(testDir, name))
					require.NoError(t, err)
				}
			}
		}
	}
}

func TestSetAsideDeletesADirectoryThatNeverHeldData(t *testing.T) {
	for _, join := range []bool{false, true} {
		fsys, id := vfs.NewMem(), testIdentity
		requireMarked(t, fsys, false)
		id.Join = join
		require.NoError(t, Create(fsys, testDir, id))
		s, _ := start(t, fsys, tinyOptions())
		_, err := SetAside(fsys, testDir)
		var locked *vfs.LockedError
		require.ErrorAs(t, err, &locked)
		require.NoError(t, s.Close())
		for range 2 {
			require.Empty(t, setAside(t, fsys))
			require.Empty(t, ownFiles(t, fsys, testDir))
			require.Empty(t, ownFiles(t, fsys, path.Join(testDir, "replaced/1")))
			requireMarked(t, fsys, true)
		}
	}
}

func TestRestoreAfterSetAsideOnARealDisk(t *testing.T) {
	fsys, dir := vfs.OS(), t.TempDir()
	require.NoError(t, Create(fsys, dir, testIdentity))
	fillStore(t, fsys, dir)
	kept, err := SetAside(fsys, dir)
	require.NoError(t, err)
	if kept != "" { // empty on a nearly full disk
		var dump strings.Builder
		require.NoError(t, Dump(fsys, kept, &dump, DumpOptions{}))
		require.NotContains(t, dump.String(), "damaged")
	}
	id := testIdentity
	id.Join, id.Restored = false, "index=50"
	require.NoError(t, Restore(fsys, dir, id, cluster.SnapshotMark{Index: 50, Term: 3}, writeRestored))
	marked, err := IsMarkedLost(fsys, dir)
	require.NoError(t, err)
	require.False(t, marked, "a restored directory founds its cluster")
	require.NoError(t, os.Remove(path.Join(dir, identityName)))
	require.False(t, IsDamage(Create(fsys, dir, id)), "an interrupted restore leaves the same files")
}

// openAndRecover does what a node does at its start.
func openAndRecover(fsys vfs.FS, id Identity) error {
	if _, err := Inspect(fsys, testDir); errors.Is(err, fs.ErrNotExist) {
		return Create(fsys, testDir, id)
	}
	s, err := Open(fsys, testDir, tinyOptions())
	if err != nil {
		return err
	}
	defer s.Close()
	_, err = s.Recover()
	return err
}

func TestEveryFlippedBitOfAHeaderIsDamage(t *testing.T) {
	fsys, id := vfs.NewMem(), testIdentity
	id.Join, id.Restored = false, "index=50"
	require.NoError(t, Restore(fsys, testDir, id, cluster.SnapshotMark{Index: 50, Term: 3}, writeRestored))
	for name, content := range ownFiles(t, fsys, testDir) {
		for bit := range 8 * len(content) {
			flip := func() { require.NoError(t, fsys.FlipBit(path.Join(testDir, name), int64(bit/8), uint(bit%8))) }
			flip()
			err := openAndRecover(fsys, id)
			require.True(t, IsDamage(err), "%s, bit %d: %v", name, bit, err)
			flip()
		}
	}
	require.NoError(t, openAndRecover(fsys, id))
}

func TestAMissingIdentityIsDamageOnlyNextToTheNodesOwnLog(t *testing.T) {
	fsys := newDir(t)
	fillStore(t, fsys, testDir)
	require.NoError(t, fsys.Remove(path.Join(testDir, identityName)))
	other := testIdentity
	other.Node++
	for damage, id := range map[bool]Identity{true: testIdentity, false: other} {
		err := openAndRecover(fsys, id)
		require.ErrorIs(t, err, fs.ErrExist)
		require.Equal(t, damage, IsDamage(err), "%v", err)
	}
	fsys.SetHook(func(vfs.Op) error { return syscall.EIO })
	require.False(t, IsDamage(openAndRecover(fsys, testIdentity)))
}
