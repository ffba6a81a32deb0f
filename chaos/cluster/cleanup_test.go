package cluster

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// sleeper starts a process in a group of its own that would outlive the test.
func sleeper(t *testing.T) *exec.Cmd {
	c := exec.Command("sleep", "600")
	c.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	require.NoError(t, c.Start())
	gone := make(chan struct{})
	go func() {
		defer close(gone)
		_ = c.Wait() // it is killed
	}()
	t.Cleanup(func() {
		_ = c.Process.Kill()
		<-gone
	})
	return c
}

// writeRunDir creates a directory of runs, one of which has left a cleanup manifest.
func writeRunDir(t *testing.T, l cleanupManifest) string {
	dir := t.TempDir()
	one := filepath.Join(dir, "one")
	require.NoError(t, os.MkdirAll(filepath.Join(one, "data", "node-1"), 0o755))
	l.Dirs = append(l.Dirs, filepath.Join(one, "data"))
	require.NoError(t, l.write(one))
	require.NoError(t, os.Symlink("one", filepath.Join(dir, "last")))
	return dir
}

// exitedProcess returns the ID of a process that has exited.
func exitedProcess(t *testing.T) processID {
	c := exec.Command("sleep", "600")
	require.NoError(t, c.Start())
	m := newProcessID(c.Process.Pid)
	require.NotEmpty(t, m.Started)
	require.NoError(t, c.Process.Kill())
	_ = c.Wait() // it was killed
	return m
}

func TestSweepEndsWhatAKilledRunLeft(t *testing.T) {
	c := sleeper(t)
	require.NoError(t, syscall.Kill(c.Process.Pid, syscall.SIGSTOP)) // a node that is paused
	m := newProcessID(c.Process.Pid)
	dir := writeRunDir(t, cleanupManifest{Harness: exitedProcess(t), Processes: []processID{m}})
	did, err := Sweep(dir)
	require.NoError(t, err)
	require.Len(t, did, 2)
	require.False(t, m.isAlive())
	require.NoDirExists(t, filepath.Join(dir, "one", "data"))
	require.NoFileExists(t, filepath.Join(dir, "one", manifestName))
	did, err = Sweep(dir)
	require.NoError(t, err)
	require.Empty(t, did)
}

// A process that a start script has started outlives the script, and must be killed too.
func TestSweepEndsWhatAScriptLeft(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("only Linux ends the script with its harness; run it there")
	}
	harness := exitedProcess(t)
	c := exec.Command("sh", "-c", "sleep 600 & echo; exec sleep 600")
	c.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	c.Env = append(os.Environ(), harness.environEntry())
	out, err := c.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, c.Start())
	group := c.Process.Pid
	defer syscall.Kill(-group, syscall.SIGKILL)
	_, err = out.Read(make([]byte, 1))
	require.NoError(t, err)
	script := newProcessID(group)
	require.NoError(t, c.Process.Kill())
	_ = c.Wait() // it was killed

	did, err := Sweep(writeRunDir(t, cleanupManifest{
		Harness: newProcessID(os.Getpid()), Processes: []processID{script},
	}))
	require.NoError(t, err)
	require.Empty(t, did, "its harness runs")
	stranger := harness
	stranger.Started = "another time"
	did, err = Sweep(writeRunDir(t, cleanupManifest{Harness: stranger, Processes: []processID{script}}))
	require.NoError(t, err)
	require.Len(t, did, 1, "the number of the group belongs to another harness")
	did, err = Sweep(writeRunDir(t, cleanupManifest{Harness: harness, Processes: []processID{script}}))
	require.NoError(t, err)
	require.Len(t, did, 2)
	require.False(t, groupHasEnviron(group, harness.environEntry()))
}

// A recorded PID may since have been reused by an unrelated process, which must not be killed.
func TestSweepTouchesNoStranger(t *testing.T) {
	c := sleeper(t)
	stranger := processID{PID: c.Process.Pid, Started: "long ago"}
	dir := writeRunDir(t, cleanupManifest{
		Harness: exitedProcess(t), Processes: []processID{stranger, {PID: 0}, {PID: 1}, {PID: -1}},
	})
	did, err := Sweep(dir)
	require.NoError(t, err)
	require.Len(t, did, 1)
	require.True(t, newProcessID(c.Process.Pid).isAlive())
}

func TestSweepLeavesARunThatGoesOn(t *testing.T) {
	c := sleeper(t)
	m := newProcessID(c.Process.Pid)
	dir := writeRunDir(t, cleanupManifest{Harness: newProcessID(os.Getpid()), Processes: []processID{m}})
	did, err := Sweep(dir)
	require.NoError(t, err)
	require.Empty(t, did)
	require.True(t, m.isAlive())
	require.FileExists(t, filepath.Join(dir, "one", manifestName))
}

// Only directories within the run's own are removed.
func TestSweepRemovesNothingElse(t *testing.T) {
	elsewhere := t.TempDir()
	dir := writeRunDir(t, cleanupManifest{Harness: exitedProcess(t), Dirs: []string{elsewhere}})
	_, err := Sweep(dir)
	require.NoError(t, err)
	require.DirExists(t, elsewhere)
}

func TestSweepTellsOfANoteThatItCannotRead(t *testing.T) {
	dir := writeRunDir(t, cleanupManifest{Harness: exitedProcess(t)})
	require.NoError(t, os.WriteFile(filepath.Join(dir, "one", manifestName), []byte("{"), 0o644))
	_, err := Sweep(dir)
	require.ErrorContains(t, err, manifestName)
}
