//go:build linux || darwin

package vfs

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// A process may end between making a directory and syncing its name. The next one finds it, and
// must sync the name.
func TestMkdirAllSyncsTheNamesOfDirectoriesThatExist(t *testing.T) {
	top := t.TempDir()
	require.NoError(t, os.MkdirAll(filepath.Join(top, "a", "b"), 0o700))
	synced := map[string]bool{}
	syncDir := func(dir string) error {
		synced[dir] = true
		return nil
	}
	require.NoError(t, osFS{}.mkdirAll(filepath.Join(top, "a", "b", "c"), syncDir))
	for _, dir := range []string{filepath.Dir(top), top, filepath.Join(top, "a"), filepath.Join(top, "a", "b")} {
		require.True(t, synced[dir], dir)
	}
	// This process may not be allowed to open another user's directory.
	require.NoError(t, osFS{}.mkdirAll(filepath.Join(top, "a"), func(string) error { return syscall.EACCES }))
	require.ErrorIs(t, osFS{}.mkdirAll(filepath.Join(top, "a"), func(string) error { return syscall.EIO }), syscall.EIO)
	require.ErrorIs(t, osFS{}.mkdirAll(filepath.Join(top, "new"), func(string) error { return syscall.EACCES }),
		syscall.EACCES)

	require.NoError(t, os.WriteFile(filepath.Join(top, "file"), nil, 0o600))
	require.ErrorIs(t, OS().MkdirAll(filepath.Join(top, "file")), syscall.ENOTDIR)
}

// Connections may have taken all descriptors when the log needs one. They give some back soon.
func TestOpenWaitsForADescriptor(t *testing.T) {
	var limit syscall.Rlimit
	require.NoError(t, syscall.Getrlimit(syscall.RLIMIT_NOFILE, &limit))
	dir := t.TempDir()
	f, err := os.Open(dir)
	require.NoError(t, err)
	used := limit
	used.Cur = uint64(f.Fd()) + 1
	require.NoError(t, syscall.Setrlimit(syscall.RLIMIT_NOFILE, &used))
	restore := func() { _ = syscall.Setrlimit(syscall.RLIMIT_NOFILE, &limit) }
	defer restore()
	held := []*os.File{f} // below the first one may be others free
	for ; err == nil; f, err = os.Open(dir) {
		held = append(held, f)
	}
	require.ErrorIs(t, err, syscall.EMFILE)
	time.AfterFunc(10*descriptorPoll, restore)
	created, err := OS().Create(filepath.Join(dir, "x"))
	require.NoError(t, err)
	require.NoError(t, created.Close())
	for _, f := range held {
		f.Close()
	}
}
