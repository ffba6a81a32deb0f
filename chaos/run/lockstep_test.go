package run

import (
	"context"
	"errors"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/chaos/coordination"
	"github.com/lockstepdb/lockstep/chaos/driver/native"
	"github.com/lockstepdb/lockstep/chaos/faults"
	"github.com/lockstepdb/lockstep/chaos/timens"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/stretchr/testify/require"
)

// binary builds lockstep, once.
var binary = sync.OnceValues(func() (string, error) {
	root, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}").Output()
	if err != nil {
		return "", err
	}
	name := filepath.Join(buildDir, "lockstep")
	c := exec.Command("go", "build", "-buildvcs=false", "-o", name, "./cmd/lockstep")
	c.Dir = strings.TrimSpace(string(root))
	out, err := c.CombinedOutput()
	if err != nil {
		return "", errors.New(string(out))
	}
	return name, nil
})

func lockstepOptions(t *testing.T) Options {
	if testing.Short() {
		t.Skip("it runs a cluster of real processes: left out by -short")
	}
	b, err := binary()
	require.NoError(t, err)
	flags := []string{
		"--storage-segment-bytes", "1048576", "--raft-snapshot-entries", "500", "--raft-tail-entries", "50",
		"--storage-disk-reserve", "1048576",
	}
	nodes := native.New(b, "test", flags)
	nodes.PeerTransport = native.MixedTransports
	return Options{Driver: nodes, Dir: filepath.Join(t.TempDir(), "run"), Command: "test",
		Coordination: true, Clients: 24, Rate: 400, Hot: 10, Spread: 200, FullAt: 1<<20 - 1, Reserve: 1 << 20}
}

// listGap is the time between the starts of two consecutive faults.
const listGap = 3 * time.Second

// planOf makes a plan of faults that follow each other.
func planOf(length time.Duration, all ...faults.Fault) *faults.Plan {
	p := &faults.Plan{Version: plan.Version, Seed: 1, Profile: faults.Profile, Nodes: 3, Safety: plan.Duration(length)}
	for i := range all {
		all[i].At = plan.Duration(i+1) * plan.Duration(listGap)
		if all[i].For == 0 {
			all[i].For = plan.Duration(time.Second)
		}
	}
	p.Faults = all
	return p
}

// A correct store passes under one fault of each group, and the run leaves exactly the expected
// files. This short run guards every change; `make soak` is the long one.
func TestARealRun(t *testing.T) {
	o := lockstepOptions(t)
	fault := func(do plan.Kind, node plan.Target) faults.Fault {
		return faults.Fault{Fault: plan.Fault{Do: do, Node: node}}
	}
	slow, reset, rot, lose := fault(plan.Slow, plan.Leader), fault(faults.Reset, plan.Leader),
		fault(faults.Rot, plan.Follower), fault(plan.Lose, "")
	slow.Latency, reset.Period, rot.Op, lose.PPM =
		plan.Duration(50*time.Millisecond), plan.Duration(200*time.Millisecond), "log", 100_000
	all := []faults.Fault{fault(plan.Crash, plan.Leader), fault(plan.Isolate, plan.Leader),
		fault(plan.Pause, plan.Leader), fault(faults.Stop, plan.Leader), slow, reset, lose, rot,
		fault(faults.Wipe, plan.Follower)}
	if err := timens.Available(); err != nil {
		t.Log("no clock is shifted:", err)
	} else {
		back := fault(faults.ClockBack, plan.Leader)
		back.By = time.Minute
		all = append([]faults.Fault{back}, all...)
	}
	if runtime.GOOS == "linux" { // elsewhere a running process's files can't be limited
		all = append(all, fault(plan.DiskError, plan.Follower))
	}
	o.Plan = planOf(listGap*time.Duration(len(all)+1), all...)
	var phases []string
	o.Progress = func(p Progress) {
		if len(phases) == 0 || phases[len(phases)-1] != p.Phase {
			phases = append(phases, p.Phase)
		}
	}
	r, err := Run(t.Context(), o)
	require.NoError(t, err)
	require.Equal(t, Passed, r.Verdict(), "%v %v", r.Failures, r.Unchecked)
	require.Equal(t, verdict.Linearizable, r.Check.Verdict)
	require.Equal(t, []string{"starting", "faults", "healing", "verifying", "stopping", "checking"}, phases)
	byKind := map[string]Kind{}
	for _, k := range r.Kinds() {
		byKind[k.Kind] = k
	}
	for _, f := range all {
		if k := string(f.Do); k != "lose" {
			require.Equal(t, 1, byKind[k].Injected, "%s: %s", k, byKind[k].Why)
		}
	}
	require.Equal(t, 1, byKind["lose"].NotRun, "proxies carry no packets")
	for _, way := range o.Driver.Ways() {
		require.Positive(t, r.Load.ByWay[way].Done, way)
	}
	for _, c := range r.Checks() {
		require.Equal(t, coordination.Passed, c.Verdict, c.Name)
	}
	require.Positive(t, r.Contended)
	require.Positive(t, r.KeysRead)
	require.GreaterOrEqual(t, len(r.Leaders), 2, "the first leader was killed")
	require.NoDirExists(t, filepath.Join(o.Dir, "data"))
	for _, name := range []string{HistoryName, samplesName, "node-1.log"} {
		require.FileExists(t, filepath.Join(o.Dir, name))
	}
	require.NoFileExists(t, filepath.Join(o.Dir, "running.json"))
	require.Len(t, r.History.Marks, len(r.Leaders)+len(all)-1)
}

// A graceful stop that waited for a crash to end comes just after the node was started. SIGTERM
// must not reach the process before it has installed its handler, or a correct store would fail.
func TestAStopRightAfterACrash(t *testing.T) {
	o := lockstepOptions(t)
	o.Plan = planOf(listGap)
	for i := range plan.Duration(2) {
		at := (1 + 3*i) * plan.Duration(time.Second)
		o.Plan.Faults = append(o.Plan.Faults,
			faults.Fault{Fault: plan.Fault{At: at, For: plan.Duration(time.Second), Do: plan.Crash, Node: "3"}},
			faults.Fault{
				Fault: plan.Fault{
					At: at + plan.Duration(500*time.Millisecond), For: plan.Duration(100 * time.Millisecond),
					Do: faults.Stop, Node: "3",
				},
			})
	}
	r, err := Run(t.Context(), o)
	require.NoError(t, err)
	require.Equal(t, Passed, r.Verdict(), "%v %v", r.Failures, r.Unchecked)
	for _, i := range r.Faults {
		require.Empty(t, i.NotRun)
	}
}

// An interrupted run stops all processes that it started, and is inconclusive.
func TestARunThatIsCutShort(t *testing.T) {
	o := lockstepOptions(t)
	o.Plan = planOf(time.Minute, faults.Fault{
		Fault: plan.Fault{Do: plan.Pause, Node: plan.Any, For: plan.Duration(time.Minute)},
	})
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	o.Progress = func(p Progress) {
		if len(p.Active) > 0 {
			cancel()
		}
	}
	r, err := Run(ctx, o)
	require.NoError(t, err)
	require.Equal(t, NotChecked, r.Verdict(), "%v", r.Failures)
	require.Contains(t, r.Unchecked, "the run was cut short")
	require.NoDirExists(t, filepath.Join(o.Dir, "data"))
	out, _ := exec.Command("pgrep", "-f", o.Dir).Output() // exit code 1 means no match
	require.Empty(t, string(out))
}

// A binary that does not serve cannot pass, and a missing binary is an error of the harness.
func TestABinaryThatDoesNotServe(t *testing.T) {
	o := lockstepOptions(t)
	o.Driver = native.New("/bin/false", "test", nil)
	o.Plan = planOf(time.Second)
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
	defer cancel()
	r, err := Run(ctx, o)
	require.NoError(t, err)
	require.NotEqual(t, Passed, r.Verdict())
	_, err = Run(t.Context(), Options{
		Driver: native.New("/no/such/binary", "test", nil), Plan: o.Plan, Dir: filepath.Join(t.TempDir(), "x"),
		Clients: 1, Rate: 1, Hot: 1, Spread: 1,
	})
	require.ErrorContains(t, err, "/no/such/binary")
}
