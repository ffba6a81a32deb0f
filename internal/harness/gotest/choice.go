package gotest

import "slices"

const (
	// saltsMax is how often all draws are replaced. A small map keeps its order 7 times in 8.
	saltsMax = 32
	// clockSaltsMax is how often only the clock's start is replaced.
	clockSaltsMax = 3
	// The first draw of a run is the clock's start, and no run has time for allDraws.
	clockDraw, allDraws = 1, 1 << 32
)

// redraws gives other values to the first random draws of a run. Delays are not among those draws.
type redraws struct {
	count uint64
	salt  uint64 // selects the values
}

// Source is a source of randomness.
type Source string

// The values of Source.
const (
	Clock        Source = "clock"  // the time at which the run starts
	SelectCase   Source = "select" // among the cases that are ready
	TimerOrder   Source = "timer"  // among the timers that are due together
	MapOrder     Source = "map"
	RandomNumber Source = "number"
)

// A Choice is the only random draw that differs between a run that fails and a run that passes.
type Choice struct {
	Source  Source  `json:"source"`
	Place   Place   `json:"place,omitzero"`    // the clock has none
	Callers []Place `json:"callers,omitempty"` // of Place, in the user's code
}

// findChoice reports whether other random draws reverse the result of a plan. It also returns the
// deciding draw, if it finds that within the budget.
func (c *contrast) findChoice(plan schedule, passes bool) (_ *Choice, isRandom bool) {
	cpuMax := c.cpu + shrinkCPUMax/4 // The search for a passing seed may need the rest.
	for salt := uint64(0); salt < saltsMax && c.cpu < cpuMax && c.hasBudget(); salt++ {
		plan.redraws = redraws{allDraws, salt}
		if c.run(plan).passes() != passes {
			return c.bisectDraws(plan, passes), true
		}
	}
	return nil, false
}

// bisectDraws finds a draw that reverses the result if it is replaced along with all earlier draws.
// passes is the result if no draw is replaced.
func (c *contrast) bisectDraws(plan schedule, passes bool) *Choice {
	run := func(count uint64) Run {
		plan.redraws.count = count
		return c.run(plan)
	}
	same, reversed := uint64(0), uint64(allDraws)
	for same+1 < reversed {
		if !c.hasBudget() {
			return nil
		}
		count := min(8*same+1, (same+reversed)/2) // Most runs have few draws.
		if run(count).passes() == passes {
			same = count
		} else {
			reversed = count
		}
	}
	plan.describe = true
	before, after := run(same), run(reversed)
	// The draw may decide another failure of the same test.
	decides := (before.failsAt(c.failure) && after.passes()) || (before.passes() && after.failsAt(c.failure))
	i := slices.IndexFunc(after.events, func(e event) bool { return e.source() != "" })
	switch {
	case !decides || i < 0:
		return nil
	case reversed == clockDraw:
		return &Choice{Source: Clock}
	}
	draw := after.events[i]
	return &Choice{draw.source(), draw.place(), draw.callers()}
}

// tryClock returns a Choice if a failing plan passes when it starts at another time. Its delays may
// then matter only because they change what the clock shows.
func (c *contrast) tryClock(plan schedule) *Choice {
	for salt := uint64(0); salt < clockSaltsMax && c.hasBudget(); salt++ {
		plan.redraws = redraws{clockDraw, salt}
		if c.run(plan).passes() {
			return &Choice{Source: Clock}
		}
	}
	return nil
}

// numberFunctions has the prefixes of the functions that ask the runtime for a random number.
var numberFunctions = []string{"math/rand", "crypto/internal/sysrand.", "hash/maphash.", "os.nextRandom", "net.randInt"}

// source returns the source of a redraw, or "" for any other event.
func (e event) source() Source {
	switch {
	case e.kind == "select":
		return SelectCase
	case e.kind == "timer":
		return TimerOrder
	case e.kind != "rand":
		return ""
	case len(e.stack) > 0 && hasAnyPrefix(e.stack[0].function, numberFunctions...):
		return RandomNumber
	}
	return MapOrder // Any function may draw for a map, since the compiler inserts such calls.
}
