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
	"github.com/lockstepdb/lockstep/internal/testutil/short"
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
	short.Skip(t, "needs nft and tc")
	b, err := lockstepBinary()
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
	inParallel(t)
	partition, lose := fault(plan.Partition, ""), fault(plan.Lose, "")
	partition.Groups, partition.How, lose.PPM = [][]int{{1}, {2, 3}}, faults.Refuse, 50_000
	mtu := fault(plan.MTU, plan.Leader)
	mtu.WithClients = true
	n := inNamespaces(t, planOf(fault(plan.Crash, plan.Leader), fault(plan.Isolate, plan.Leader), partition, lose,
		fault(faults.Reset, plan.Any), mtu))
	err := n.Run()
	n.skipIfImpossible(t)
	require.NoError(t, err, n.errs.String())
	var found struct {
		Verdict string
		Faults  []Kind
	}
	require.NoError(t, json.Unmarshal(n.out.Bytes(), &found))
	require.Equal(t, "passed", found.Verdict)
	require.Len(t, found.Faults, 6)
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

// nodePIDs returns the nodes' processes that the one run below dir has started so far.
func nodePIDs(dir string) (pids []int) {
	var noted struct{ Processes []struct{ PID int } }
	files, _ := filepath.Glob(filepath.Join(dir, "*", "running.json")) // the pattern is valid
	for _, file := range files {
		text, _ := os.ReadFile(file) // the callers notice missing processes
		_ = json.Unmarshal(text, &noted)
	}
	for _, p := range noted.Processes {
		pids = append(pids, p.PID)
	}
	return pids
}

// However the harness dies, no node outlives it, and nothing keeps a namespace.
func TestAKilledRunLeavesNoNamespace(t *testing.T) {
	inParallel(t)
	n := inNamespaces(t, planOfLongPause())
	require.NoError(t, n.Start())
	ended := make(chan struct{})
	go func() { defer close(ended); _ = n.Wait() }() // it is killed, or says why it can't run
	stop := func() { _ = n.Process.Kill(); <-ended }
	defer stop()
	var pids []int
	for end := time.Now().Add(time.Minute); len(pids) < 3; pids = nodePIDs(n.dir) {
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
		own := networks(t, strconv.Itoa(pid))
		require.Len(t, own, 1)
		require.Subset(t, theirs, own)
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
