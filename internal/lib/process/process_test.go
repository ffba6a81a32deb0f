package process

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// startShell runs a script with a log, which the process writes itself if it is direct.
func startShell(t *testing.T, script string, direct bool) *Process {
	t.Helper()
	name := filepath.Join(t.TempDir(), "log")
	require.NoError(t, os.WriteFile(name, []byte("of an earlier process\n"), 0o600))
	log, err := OpenLog(name, 0o600)
	require.NoError(t, err)
	c := exec.Command("/bin/sh", "-c", script)
	var out io.Writer = log
	if direct {
		out = log.File
	}
	c.Stdout, c.Stderr = out, out
	p, err := Start(c, log, OnThread)
	require.NoError(t, err)
	return p
}

func TestEndings(t *testing.T) {
	for script, want := range map[string]ExitStatus{
		"exit 0": {},
		"echo first; echo the reason >&2; exit 65": {Code: 65, LastLine: "the reason"},
		"kill -9 $$": {Code: -1, Signal: syscall.SIGKILL},
	} {
		require.Equal(t, want, startShell(t, script, true).Wait(), script)
		require.Equal(t, want, startShell(t, script, false).Wait(), script)
	}
}

func TestAChildSeesTheEndOfItsPipe(t *testing.T) {
	p := startShell(t, "cat <&3; echo the parent is gone; exit 7", true)
	require.NoError(t, p.alive.Close())
	require.Equal(t, ExitStatus{Code: 7, LastLine: "the parent is gone"}, p.Wait())
}

// A Ctrl-C is for the parent alone, and a signal reaches what a script has started.
func TestAChildHasAProcessGroupOfItsOwn(t *testing.T) {
	p := startShell(t, "sleep 600 & wait", true)
	group, err := syscall.Getpgid(p.PID)
	require.NoError(t, err)
	require.Equal(t, p.PID, group)
	require.NoError(t, p.Signal(syscall.SIGTERM))
	require.Equal(t, syscall.SIGTERM, p.Wait().Signal)
	require.Error(t, p.Signal(syscall.SIGTERM))
}

func TestASignalFailsOnlyOnceTheExitIsKnown(t *testing.T) {
	for range 20 {
		p := startShell(t, "exit 0", true)
		for p.Signal(0) == nil {
		}
		select {
		case <-p.Exited():
		default:
			t.Fatal("the process can't be signaled, and still counts as running")
		}
	}
}
