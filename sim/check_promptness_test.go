package sim

import (
	"crypto/rand"
	"slices"
	"testing"

	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/stretchr/testify/require"
)

// shortPlan is the first 10 s of smallPlan.
func shortPlan(nodes int, faults ...plan.Fault) *plan.Plan {
	p := smallPlan(1, nodes, 0, faults...)
	p.Safety, p.Operations = 10*second, p.Operations[:199]
	return p
}

// failureAfter runs a plan, calls harm after 8 s without the plan knowing of it, and returns the
// failure.
func failureAfter(t *testing.T, p *plan.Plan, harm func(*World)) *Failure {
	t.Helper()
	runMu.Lock()
	defer runMu.Unlock()
	w := newWorld(p, Options{})
	before := rand.Reader
	rand.Reader = &w.jitter
	defer func() { rand.Reader = before }()
	w.start()
	w.at(int64(8*second), func(w *World, _ *event) { harm(w) }, 0, 0, nil)
	w.run(0)
	require.NotNil(t, w.finish().Failure)
	return w.failure
}

func TestACalmClusterIsPrompt(t *testing.T) {
	p := shortPlan(3, plan.Fault{At: 9 * second, For: second / 10, Do: plan.Stop, Node: plan.Leader},
		plan.Fault{For: 10 * second, Do: plan.Cancel, PPM: 100_000})
	for node := 1; node <= 2; node++ {
		changeAt(p, plan.Duration(6+node)*second, plan.Transfer, node)
	}
	_, r := runPlan(t, p)
	require.Greater(t, r.Probes["prompt response"], 80)
	require.GreaterOrEqual(t, r.Probes["prompt hand-over"], 2)
}

func TestSlownessWithoutAFaultFails(t *testing.T) {
	idle := func() *plan.Plan {
		p := shortPlan(3)
		p.Operations = nil
		return p
	}
	transfer := idle()
	changeAt(transfer, 8*second, plan.Transfer, 0)
	slowDisks := func(w *World) {
		for _, p := range w.processes {
			p.disk.extraLatency = int64(second / 4)
		}
	}
	for says, f := range map[string]*Failure{
		"answers a write after":   failureAfter(t, shortPlan(3), slowDisks),
		"no successor serves yet": failureAfter(t, transfer, slowDisks),
		"becomes pre-candidate": failureAfter(t, idle(), func(w *World) {
			w.leader().cpu.busyUntil = int64(11 * second)
		}),
	} {
		require.Equal(t, "promptness", f.Kind)
		require.Contains(t, f.Message, says)
	}
}

func TestANodeRunsOutOfMemory(t *testing.T) {
	p := shortPlan(3)
	p.Clients.Padding, p.Cost.MemoryBytes = 1000, 5000
	f := Run(p, Options{}).Failure
	require.NotNil(t, f)
	require.Equal(t, "memory", f.Kind)
}

// medianWrite returns the median time of the plan's writes.
func medianWrite(t *testing.T, p *plan.Plan) plan.Duration {
	_, r := runPlan(t, p)
	var times []plan.Duration
	for _, o := range r.History.Operations {
		if o.Kind == history.Put {
			times = append(times, plan.Duration(o.Return-o.Invoke))
		}
	}
	slices.Sort(times)
	return times[len(times)/2]
}

// Each price and each fault of this kind slows writes by about as much as its numbers say.
func TestWhatMakesWritesSlow(t *testing.T) {
	const milli = second / 1000
	onAll := func(f plan.Fault) func(*plan.Plan) {
		return func(p *plan.Plan) {
			for node := 1; node <= p.Nodes; node++ {
				f.Node, f.For = plan.Number(node), p.Safety
				p.Faults = append(p.Faults, f)
			}
		}
	}
	for name, c := range map[string]struct {
		change      func(*plan.Plan)
		least, most plan.Duration
	}{
		"nothing":        {func(*plan.Plan) {}, 0, 10 * milli},
		"price of keys":  {func(p *plan.Plan) { p.Cost.Key = 20 * milli }, 15 * milli, 60 * milli},
		"price of bytes": {func(p *plan.Plan) { p.Cost.KiB = 5 * milli }, 20 * milli, 60 * milli},
		"narrow links":   {onAll(plan.Fault{Do: plan.Narrow, Rate: 40_000}), 25 * milli, 80 * milli},
		"slow disks":     {onAll(plan.Fault{Do: plan.DiskSlow, Rate: 40_000}), 25 * milli, 80 * milli},
		"starved CPUs":   {onAll(plan.Fault{Do: plan.Starve, PPM: 200_000, Period: 90 * milli}), 25 * milli, 90 * milli},
	} {
		p := shortPlan(3)
		p.Clients.Padding = 1000
		c.change(p)
		took := medianWrite(t, p)
		require.True(t, took >= c.least && took <= c.most, "%s: %v", name, took)
	}
}

func TestAQuotaSpreadsWorkOverPeriods(t *testing.T) {
	q := cpuQuota{from: 1000, until: 2000, period: 100, runs: 20}
	for _, c := range [][3]int64{ // start, work, end
		{1000, 0, 1000}, {1005, 10, 1015}, {1020, 0, 1100}, {1050, 5, 1105}, {1015, 30, 1205},
		{1950, 5, 2005}, {1000, 1e15, 2000 + 1e15}, {2050, 5, 2055},
	} {
		require.Equal(t, c[2], q.finish(c[0], c[1]), c)
	}
}

func TestARingOfThreeCutsOneLink(t *testing.T) {
	w := newWorld(shortPlan(3), Options{})
	w.network.ring(plan.NewStream(1, "", 0))
	cut := 0
	for _, n := range slices.Concat(w.network.cut...) {
		cut += n
	}
	require.Equal(t, 2, cut, "both directions")
}
