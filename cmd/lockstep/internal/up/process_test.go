package up

import (
	"context"
	"os"
	"path/filepath"
	"strconv"
	"syscall"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/process"
	"github.com/stretchr/testify/require"
)

// A shell stands in for a node: its extra arguments (--exit-with-parent-fd 3) become $1 and $2.
func startShell(t *testing.T, script string) *process.Process {
	t.Helper()
	p, err := startNodeProcess("/bin/sh", []string{"-c", script, "node"}, os.Environ(), t.TempDir())
	require.NoError(t, err)
	return p
}

func TestEndings(t *testing.T) {
	for _, c := range []struct {
		script, reason string
		final          bool
	}{
		{"exit 0", "exited with code 0", false},
		{"echo first; echo the reason >&2; exit 65", "exited with code 65: the reason", true},
		{"echo 'lockstep: its directory was lost' >&2; exit 65", "exited with code 65: its directory was lost", true},
		{"exit 1", "exited with code 1", false},
		{"kill -9 $$", "killed by signal 9 (killed)", false},
	} {
		e := startShell(t, c.script).Wait()
		require.Equal(t, c.reason, describeExit(e))
		require.Equal(t, c.final, isPermanentFailure(e))
	}
}

func TestALargeLogIsMovedAside(t *testing.T) {
	dir := t.TempDir()
	f, err := openLog(dir)
	require.NoError(t, err)
	require.NoError(t, f.Truncate(nodeLogBytesMax+1))
	require.NoError(t, f.Close())
	f, err = openLog(dir)
	require.NoError(t, err)
	defer f.Close()
	s, err := f.Stat()
	require.NoError(t, err)
	require.Zero(t, s.Size())
	require.FileExists(t, logName(dir)+".1")
}

// The lock's holder has to be another process: a process never sees its own record locks. The test
// binary plays it.
const holdVariable = "UP_TEST_HOLD"

func TestMain(m *testing.M) {
	if dir := os.Getenv(holdVariable); dir != "" {
		holdUntilSignal(dir)
		return
	}
	os.Exit(m.Run())
}

func holdUntilSignal(dir string) {
	unlock, err := lockDirectory(dir)
	if err != nil {
		os.Exit(3)
	}
	defer unlock()
	if err := os.WriteFile(filepath.Join(dir, "held"), nil, 0o600); err != nil {
		os.Exit(4)
	}
	time.Sleep(time.Hour) // until SIGTERM; without cgo, select {} would exit as a deadlock
}

func startHolder(t *testing.T, dir string) *process.Process {
	t.Helper()
	binary, err := os.Executable()
	require.NoError(t, err)
	p, err := startNodeProcess(binary, nil, append(os.Environ(), holdVariable+"="+dir), t.TempDir())
	require.NoError(t, err)
	require.Eventually(t, func() bool {
		_, err := os.Stat(filepath.Join(dir, "held"))
		return err == nil
	}, time.Minute, 5*time.Millisecond)
	return p
}

func TestTheLockTellsItsHolder(t *testing.T) {
	dir := t.TempDir()
	pid, err := lockHolder(dir)
	require.NoError(t, err)
	require.Zero(t, pid)

	p := startHolder(t, dir)
	pid, err = lockHolder(dir)
	require.NoError(t, err)
	require.Equal(t, p.PID, pid)
	_, err = lockDirectory(dir)
	require.Equal(t, exit.Unavailable, exit.CodeOf(err))
	require.ErrorContains(t, err, "(pid "+strconv.Itoa(pid)+")")
	_, err = inspectDirectory(dir, overrides{})
	require.Equal(t, exit.Unavailable, exit.CodeOf(err))

	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	stopped, err := stopCluster(ctx, dir)
	require.NoError(t, err)
	require.Equal(t, pid, stopped)
	require.Equal(t, syscall.SIGTERM, p.Wait().Signal)

	stopped, err = stopCluster(ctx, dir)
	require.NoError(t, err)
	require.Zero(t, stopped)
}
