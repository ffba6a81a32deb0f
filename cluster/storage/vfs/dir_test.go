package vfs

import (
	"io/fs"
	"os"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestADirKeepsItsDirectories(t *testing.T) {
	for _, moved := range []string{"data", "data/sub", "other-disk"} {
		t.Chdir(t.TempDir())
		d, err := OpenDir(OS(), "./data/", "sub", "link")
		require.NoError(t, err)
		require.NoError(t, os.Mkdir("other-disk", dirMode))
		require.NoError(t, os.Symlink("../other-disk", "data/link"))
		require.NoError(t, d.MkdirAll("data/sub/below"))
		require.NoError(t, d.SyncDir("data/link"))
		require.NoError(t, d.Check())

		require.NoError(t, os.Rename(moved, "hidden"))
		require.ErrorIs(t, d.Check(), ErrMoved)
		require.NoError(t, os.Mkdir(moved, dirMode))
		require.ErrorIs(t, d.Check(), ErrMoved)
		for _, dir := range []string{"data", "data/sub", "data/link"} {
			f, err := d.Create(dir + "/a")
			require.NoError(t, err)
			require.NoError(t, f.Close())
			require.NoError(t, d.Rename(dir+"/a", dir+"/b"))
			lock, err := d.Lock(dir + "/LOCK")
			require.NoError(t, err)
			require.NoError(t, lock.Close())
			require.NoError(t, d.MkdirAll(dir+"/c/d"))
			require.NoError(t, d.Remove(dir+"/c/d"))
			names, err := d.List(dir)
			require.NoError(t, err)
			require.Subset(t, names, []string{"LOCK", "b", "c"})
			_, err = d.FreeBytes(dir)
			require.NoError(t, err)
		}
		require.NoError(t, os.Remove(moved), "the directory that has appeared is still empty")
		d.Close()
		_, err = d.Open("data/b")
		require.ErrorIs(t, err, fs.ErrClosed)
	}
}

func TestADirRaisesNoFalseAlarm(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.Mkdir("real", dirMode))
	require.NoError(t, os.Symlink("real", "link"))
	for _, dir := range []string{".", "real/../real", "link", "link/node"} {
		d, err := OpenDir(OS(), dir, "sub")
		require.NoError(t, err)
		require.NoError(t, d.Check())
		require.NoError(t, d.MkdirAll(dir+"/sub"))
		for _, target := range []string{"link", "./real"} { // with the first, stat fails with ELOOP
			require.NoError(t, os.Remove("link"))
			require.NoError(t, os.Symlink(target, "link"))
			require.NoError(t, d.Check(), dir)
		}
		d.Close()
	}
}
