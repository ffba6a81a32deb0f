package storage

import (
	"errors"
	"io"
	"io/fs"
	"path"
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/stretchr/testify/require"
)

var (
	restoredIdentity = Identity{Cluster: "green", Node: 1, Instance: cluster.Instance{9}, Restored: "index=50"}
	restoredMark     = cluster.SnapshotMark{Index: 50, Term: 3}
)

func writeRestored(w *SnapshotWriter) error { return w.Write([]byte("state at 50")) }

// A restored directory continues after its snapshot, and does not start without it.
func TestRestore(t *testing.T) {
	fsys := vfs.NewMem()
	require.NoError(t, Restore(fsys, testDir, restoredIdentity, restoredMark, writeRestored))
	fsys = fsys.Crash(func(int) int { return 0 })
	s, r := start(t, fsys, tinyOptions())
	require.Equal(t, Recovered{Epoch: 1, Snapshot: restoredMark, HardState: cluster.HardState{Term: 3, Commit: 50}}, r)
	require.Equal(t, restoredIdentity, s.Identity())
	put(t, s, synced(entryRun(51, 53, 4)))
	require.NoError(t, s.Close())
	s, r = start(t, fsys, tinyOptions())
	require.Equal(t, formatEntries(entryRun(51, 53, 4)), formatEntries(r.Entries))
	require.NoError(t, s.Close())

	require.ErrorIs(t, Restore(fsys, testDir, restoredIdentity, restoredMark, writeRestored), fs.ErrExist)
	require.NoError(t, fsys.Remove(s.snapshotPath(restoredMark)))
	var missing *SnapshotError
	require.ErrorAs(t, recoverError(t, fsys, tinyOptions()), &missing)
}

// Whenever the power fails, the directory is complete or has no identity: never one that starts
// empty.
func TestRestoreCrashesAtEveryCall(t *testing.T) {
	cut := errors.New("no power")
	for at := 1; ; at++ {
		fsys, calls := vfs.NewMem(), 0
		fsys.SetHook(func(vfs.Op) error {
			if calls++; calls >= at {
				return cut
			}
			return nil
		})
		err := Restore(fsys, testDir, restoredIdentity, restoredMark, writeRestored)
		if err == nil {
			require.Greater(t, at, 10, "the hook sees every call")
			return
		}
		require.ErrorIs(t, err, cut)
		for _, kept := range []int{0, 1} {
			after := fsys.Crash(func(n int) int { return min(kept, n-1) })
			if _, err := Inspect(after, testDir); err != nil {
				require.ErrorIs(t, err, fs.ErrNotExist)
				continue
			}
			s, r := start(t, after, tinyOptions())
			require.Equal(t, restoredMark, r.Snapshot, "call %d", at)
			require.NoError(t, s.Close())
		}
	}
}

// What Raw gives, one behind the other, is the file; and a backup that lost its end, or a bit, is
// known.
func TestABackupIsCheckedToItsEnd(t *testing.T) {
	fsys := vfs.NewMem()
	require.NoError(t, Restore(fsys, testDir, restoredIdentity, restoredMark, writeRestored))
	name := path.Join(testDir, snapshotDir, snapshotName(restoredMark))
	whole, err := readBackup(fsys, name)
	require.ErrorIs(t, err, io.EOF)
	for i := range whole {
		for _, damaged := range []string{whole[:i], whole[:i] + string(whole[i]^1) + whole[i+1:]} {
			edit(t, fsys, name, func([]byte) []byte { return []byte(damaged) })
			_, err := readBackup(fsys, name)
			var damage *CorruptionError
			var format *FormatError
			require.True(t, errors.As(err, &damage) || errors.As(err, &format), "byte %d: %v", i, err)
		}
	}
}

func readBackup(fsys vfs.FS, name string) (raw string, err error) {
	r, err := OpenBackup(fsys, name)
	if err != nil {
		return "", err
	}
	defer r.Close()
	for err == nil {
		raw += string(r.Raw())
		_, err = r.Next()
	}
	return raw + string(r.Raw()), err
}

func TestRestoreFailsIfItsSourceFails(t *testing.T) {
	fsys := vfs.NewMem()
	err := Restore(fsys, testDir, restoredIdentity, restoredMark, func(w *SnapshotWriter) error {
		require.NoError(t, writeRestored(w))
		return io.ErrUnexpectedEOF
	})
	require.ErrorIs(t, err, io.ErrUnexpectedEOF)
	_, err = Inspect(fsys, testDir)
	require.ErrorIs(t, err, fs.ErrNotExist)
}

func TestRestoreFailsIfItsSnapshotIsNotDurable(t *testing.T) {
	fsys, failure := vfs.NewMem(), errors.New("sync failed")
	fsys.SetHook(func(op vfs.Op) error {
		if op.Kind == vfs.OpSync && path.Dir(op.Name) == path.Join(testDir, snapshotDir) {
			return failure
		}
		return nil
	})
	require.ErrorIs(t, Restore(fsys, testDir, restoredIdentity, restoredMark, writeRestored), failure)
	_, err := Inspect(fsys, testDir)
	require.ErrorIs(t, err, fs.ErrNotExist)
}
