package e2e

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// pausing has a node stand still for longer than any test lasts: a paused process takes no signal
// but SIGKILL and sees no closed pipe.
const pausing = `{version: 1, profile: chaos, nodes: 3, safety: 300s, faults: [{at: 0s, for: 300s, do: pause, node: follower}]}`

// harness is a `lockstep chaos` that runs.
type harness struct {
	*exec.Cmd
	runs string // the directory for all runs
	out  bytes.Buffer
}

// startChaos returns once a node is paused.
func startChaos(t *testing.T) *harness {
	long(t)
	dir := t.TempDir()
	plan := filepath.Join(dir, "plan.yaml")
	require.NoError(t, os.WriteFile(plan, []byte(pausing), 0o600))
	h := &harness{runs: filepath.Join(dir, "runs")}
	h.Cmd = exec.Command(binary, "chaos", "--json", "--plan", plan, "--clients", "8", "--rate", "100", "--out", h.runs)
	h.Stdout = &h.out
	require.NoError(t, h.Start())
	t.Cleanup(func() { // it has ended, unless the test failed
		_ = h.Process.Kill()
		_ = h.Wait()
	})
	eventually(t, "a node is paused", func() bool { return slices.ContainsFunc(processesOf(h.runs), stopped) })
	require.Len(t, processesOf(h.runs), 3+1)
	return h
}

// processesOf finds processes by what their command lines name.
func processesOf(dir string) []string {
	out, _ := exec.Command("pgrep", "-f", dir).Output() // exits with code 1 if there is none
	var all []string
	for _, pid := range bytes.Fields(out) {
		all = append(all, string(pid))
	}
	return all
}

// stopped says that a process stands still.
func stopped(pid string) bool {
	// ps exits with code 1 if the process is gone.
	out, _ := exec.Command("ps", "-o", "stat=", "-p", pid).Output()
	return bytes.HasPrefix(out, []byte("T"))
}

func TestChaosThatIsInterruptedLeavesNothing(t *testing.T) {
	h := startChaos(t)
	require.NoError(t, h.Process.Signal(os.Interrupt))
	_ = h.Wait() // its code is looked at
	require.Equal(t, 2, h.ProcessState.ExitCode())
	var summary struct {
		Verdict   string
		Unchecked []string
	}
	require.NoError(t, json.Unmarshal(h.out.Bytes(), &summary))
	require.Equal(t, "not checked", summary.Verdict)
	require.Contains(t, summary.Unchecked, "the run was cut short")
	require.Empty(t, processesOf(h.runs))
	require.NoDirExists(t, filepath.Join(h.runs, "last", "data"))
	require.NoFileExists(t, filepath.Join(h.runs, "last", "running.json"))
}

// After SIGKILL only the kernel and the next run can clean up.
func TestChaosThatIsKilledLeavesNoProcess(t *testing.T) {
	h := startChaos(t)
	killed, err := filepath.EvalSymlinks(filepath.Join(h.runs, "last"))
	require.NoError(t, err)
	require.NoError(t, h.Process.Kill())
	_ = h.Wait() // it was killed
	if runtime.GOOS == "linux" {
		eventually(t, "all nodes are gone", func() bool { return len(processesOf(h.runs)) == 0 })
	}
	require.DirExists(t, filepath.Join(killed, "data"))

	// A single client has no concurrent operations, so the run proves nothing and must not pass.
	out, errs, code := lockstep(t, "chaos", "--for", "1s", "--faults", "none", "--clients", "1", "--rate", "100",
		"--out", h.runs)
	require.Equal(t, 2, code, errs)
	require.Contains(t, out, "not checked\n  no two operations on one key overlapped")
	require.Contains(t, errs, "left by an earlier run: removed "+filepath.Join(killed, "data"))
	require.NoDirExists(t, filepath.Join(killed, "data"))
	require.NoFileExists(t, filepath.Join(killed, "running.json"))
	require.Empty(t, processesOf(h.runs))
}
