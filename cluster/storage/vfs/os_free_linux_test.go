package vfs

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// A large file is freed in steps, but never while it is open or has another name.
func TestRemovedLargeFileStaysReadable(t *testing.T) {
	dir := t.TempDir()
	name, link := filepath.Join(dir, "large"), filepath.Join(dir, "link")
	create := func() {
		f, err := OS().Create(name)
		require.NoError(t, err)
		_, err = f.WriteAt([]byte("end"), 2*largeFileBytes)
		require.NoError(t, err)
		require.NoError(t, f.Close())
	}
	open := func(name string) File {
		f, err := OS().Open(name)
		require.NoError(t, err)
		return f
	}
	checkAndClose := func(f File) {
		end := make([]byte, 3)
		_, err := f.ReadAt(end, 2*largeFileBytes)
		require.NoError(t, err)
		require.Equal(t, "end", string(end))
		require.NoError(t, f.Close())
	}

	create()
	first, second := open(name), open(name)
	require.NoError(t, OS().Remove(name))
	require.NoFileExists(t, name)
	checkAndClose(first)
	checkAndClose(second)

	create()
	require.NoError(t, os.Link(name, link))
	require.NoError(t, OS().Remove(name))
	checkAndClose(open(link))
	require.NoError(t, OS().Remove(link))
	require.ErrorIs(t, OS().Remove(link), os.ErrNotExist)
}
