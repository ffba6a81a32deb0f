package host

import (
	"errors"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

func bindMount(t *testing.T, from, to string)     { mount(t, from, to, "", syscall.MS_BIND, "") }
func mountTmpfs(t *testing.T, at, options string) { mount(t, "tmpfs", at, "tmpfs", 0, options) }

// mount mounts a file system until the test ends. It does not run the program of that name, because
// until its exec a child process would hold the locks and ports of other tests' stopped nodes.
func mount(t *testing.T, from, to, kind string, flags uintptr, options string) {
	err := syscall.Mount(from, to, kind, flags, options)
	if errors.Is(err, syscall.EPERM) || errors.Is(err, syscall.EACCES) {
		t.Skipf("mounting needs root: %v", err)
	}
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, syscall.Unmount(to, syscall.MNT_DETACH)) })
}
