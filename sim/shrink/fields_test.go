package shrink

import (
	"slices"
	"testing"

	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/stretchr/testify/require"
)

type leaf struct {
	Needed int `yaml:"needed"`
	Count  int `yaml:"count,omitempty"`
}

// tree has every shape that a part of a plan may have.
type tree struct {
	Leaf    leaf             `yaml:"leaf"`
	Pointer *leaf            `yaml:"pointer,omitempty"`
	List    []leaf           `yaml:"list,omitempty,flow"`
	Map     map[string][]int `yaml:"map,omitempty"`
	Skipped int              `yaml:"skipped,omitempty"`
}

func newTree() *tree {
	return &tree{
		Leaf: leaf{7, 7}, Pointer: &leaf{7, 100}, List: []leaf{{1, 1}, {2, 100}, {3, 3}},
		Map: map[string][]int{"a": {1}, "b": {5, 100, 6}}, Skipped: 9,
	}
}

func TestFieldsOfEveryShapeAreRemovedAndLowered(t *testing.T) {
	large := func(n int) bool { return n >= 50 }
	fails := func(c *tree) bool {
		return c.Pointer != nil && large(c.Pointer.Count) && slices.ContainsFunc(c.Map["b"], large) &&
			slices.ContainsFunc(c.List, func(l leaf) bool { return large(l.Count) })
	}
	given := newTree()
	best := given
	for before := (*tree)(nil); before != best; {
		before = best
		for _, f := range fieldsOf(before, "skipped") {
			all := append(f.removals(before), f.lowered(before)...)
			if i := slices.IndexFunc(all, fails); i >= 0 {
				best = all[i]
				break
			}
		}
	}
	require.Equal(t, &tree{
		Leaf: leaf{7, 0}, Pointer: &leaf{7, 50}, List: []leaf{{2, 50}}, Map: map[string][]int{"b": {50}}, Skipped: 9,
	}, best)
	require.Equal(t, newTree(), given, "a copy shares memory with its original")
}

func TestCountsAreLoweredAndLimitsAreNot(t *testing.T) {
	p := drawPlan(t, 1)
	p.Clients.Watchers, p.Node.DataBytes, p.Network.LossPPM = 4, 4096, 1000
	p.User = plan.User{Test: "TestLock", Clients: []string{"a", "b"}}
	r, err := Shrink(t.Context(), p, fake(1, failing(func(p *plan.Plan) bool {
		return p.Clients.Watchers >= 2 && p.Node.DataBytes > 0 && p.Network.LossPPM >= 500
	})), Options{})
	require.NoError(t, err)
	require.Equal(t, 2, r.Plan.Clients.Watchers)
	require.Equal(t, 4096, r.Plan.Node.DataBytes)
	require.Equal(t, p.User, r.Plan.User)
	require.Equal(t, []string{"network loss 0.05%"}, r.Plan.BackgroundFaults())
}

func TestNoCandidateHasAnOrderedLinkThatDelaysMessages(t *testing.T) {
	p := drawPlan(t, 1)
	p.Network.Ordered, p.Network.ReorderPPM, p.Network.ReorderMax = false, 200_000, second
	r, err := Shrink(t.Context(), p, fake(1, failing(func(p *plan.Plan) bool { return p.Network.ReorderPPM > 0 })),
		Options{})
	require.NoError(t, err)
	require.False(t, r.Plan.Network.Ordered)
}

// A fault that lasts for the entire run and hits a share of the requests is narrowed to the one
// request that matters.
func TestAFaultIsNarrowedInTimeAndShare(t *testing.T) {
	for _, kind := range []plan.Kind{plan.Cancel, plan.BreakForward} {
		p := drawPlan(t, 1)
		p.Faults = []plan.Fault{{Do: kind, For: p.Safety, PPM: 125_000}}
		const at = 5 * second
		r, err := Shrink(t.Context(), p, fake(1, failing(func(p *plan.Plan) bool {
			return len(p.Faults) == 1 && p.Faults[0].At <= at && at < p.Faults[0].At+p.Faults[0].For &&
				p.Faults[0].PPM >= 10_000
		})), Options{})
		require.NoError(t, err)
		require.Less(t, r.Plan.Faults[0].For, 10*millisecond)
		require.Less(t, r.Plan.Faults[0].PPM, 14_000)
	}
}
