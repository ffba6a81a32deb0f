package run

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/chaos/faults"
	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/stretchr/testify/require"
)

// namespacedRun is a process of the chaos command that injects a plan's faults in the kernel's
// network. It needs its own process, because the command re-executes itself in a network namespace.
type namespacedRun struct {
	*exec.Cmd
	out, errs bytes.Buffer
	dir       string
}

func inNamespaces(t *testing.T, p *faults.Plan) *namespacedRun {
	if testing.Short() {
		t.Skip("it runs a cluster of real processes: left out by -short")
	}
	b, err := binary()
	require.NoError(t, err)
	text, err := faults.Encode(p)
	require.NoError(t, err)
	dir := t.TempDir()
	file := filepath.Join(dir, "plan.yaml")
	require.NoError(t, os.WriteFile(file, text, 0o644))
	n := &namespacedRun{dir: dir}
	n.Cmd = exec.Command(b, "chaos", "--network", "namespaces", "--plan", file, "--out", dir,
		"--json", "--clients", "24", "--rate", "400")
	n.Stdout, n.Stderr = &n.out, &n.errs
	return n
}

// skipIfImpossible skips the test, with the command's reason, if the system has no network
// namespaces.
func (n *namespacedRun) skipIfImpossible(t *testing.T) {
	if n.ProcessState != nil && n.ProcessState.ExitCode() == 64 &&
		strings.Contains(n.errs.String(), "network namespaces need") {
		t.Skip(strings.TrimSpace(n.errs.String()))
	}
}

func TestARunInNetworkNamespaces(t *testing.T) {
	n := inNamespaces(t, planOf(15*time.Second, faults.Fault{Fault: plan.Fault{Do: plan.Crash, Node: plan.Leader}},
		faults.Fault{Fault: plan.Fault{Do: plan.Isolate, Node: plan.Leader}},
		faults.Fault{Fault: plan.Fault{Do: plan.Partition, Groups: [][]int{{1}, {2, 3}}}, How: faults.Refuse},
		faults.Fault{Fault: plan.Fault{Do: plan.Lose, PPM: 50_000}},
		faults.Fault{
			Fault: plan.Fault{Do: faults.Reset, Node: plan.Any, Period: plan.Duration(300 * time.Millisecond)},
		}))
	err := n.Run()
	n.skipIfImpossible(t)
	require.NoError(t, err, n.errs.String())
	var found struct {
		Verdict string
		Faults  []Kind
	}
	require.NoError(t, json.Unmarshal(n.out.Bytes(), &found))
	require.Equal(t, "passed", found.Verdict)
	require.Len(t, found.Faults, 5)
	for _, k := range found.Faults {
		require.Equal(t, 1, k.Injected, "%s: %s", k.Kind, k.Why)
	}
}

// networks returns the kernel's names of the network namespaces of a process's threads. The pid
// "[0-9]*" selects all processes.
func networks(t *testing.T, pid string) map[string]bool {
	links, err := filepath.Glob("/proc/" + pid + "/task/[0-9]*/ns/net")
	require.NoError(t, err)
	all := map[string]bool{}
	for _, l := range links {
		if name, err := os.Readlink(l); err == nil { // it may have ended
			all[name] = true
		}
	}
	return all
}

// started returns the processes of all nodes, once they run.
func (n *namespacedRun) started() (pids []string) {
	files, _ := filepath.Glob(filepath.Join(n.dir, "*", "running.json")) // the pattern is in order
	for _, f := range files {
		var noted struct{ Processes []struct{ PID int } }
		if text, err := os.ReadFile(f); err != nil || json.Unmarshal(text, &noted) != nil || len(noted.Processes) < 3 {
			return nil
		}
		for _, p := range noted.Processes {
			pids = append(pids, strconv.Itoa(p.PID))
		}
	}
	return pids
}

// However the harness dies, no node outlives it, and nothing keeps a namespace.
func TestAKilledRunLeavesNoNamespace(t *testing.T) {
	n := inNamespaces(t, planOf(time.Minute,
		faults.Fault{Fault: plan.Fault{Do: plan.Pause, Node: plan.Any, For: plan.Duration(time.Minute)}}))
	require.NoError(t, n.Start())
	ended := make(chan struct{})
	go func() { defer close(ended); _ = n.Wait() }() // it is killed, or says why it can't run
	stop := func() { _ = n.Process.Kill(); <-ended }
	defer stop()
	var pids []string
	for end := time.Now().Add(time.Minute); len(pids) == 0; pids = n.started() {
		select {
		case <-ended:
			n.skipIfImpossible(t)
			require.Fail(t, "it ended", n.errs.String())
		case <-time.After(50 * time.Millisecond):
			require.True(t, time.Now().Before(end), "no nodes were started")
		}
	}
	theirs := networks(t, strconv.Itoa(n.Process.Pid))
	require.Len(t, theirs, 5, "that of the harness, the router's, and the nodes'")
	for _, pid := range pids {
		for name := range networks(t, pid) {
			require.True(t, theirs[name])
		}
	}
	stop()
	require.Eventually(t, func() bool {
		for name := range networks(t, "[0-9]*") {
			if theirs[name] {
				return false
			}
		}
		return true
	}, time.Minute, 50*time.Millisecond)
}
