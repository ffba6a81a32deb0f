package gotest

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"
)

// DescribedMax is the highest number of delays that a Cause describes.
const DescribedMax = 8

// A Cause is what remains of a failing run after shrinking.
type Cause struct {
	Before    int     `json:"delays_before"`
	Count     int     `json:"delay_count"`
	Minimal   bool    `json:"minimal"`                // no single delay can be left out
	LongStall bool    `json:"long_stall,omitempty"`   // the stalls of the standard profile are too short
	Step      float64 `json:"step_seconds,omitempty"` // set if the failure needs slow steps
	// Delays is empty if there are over DescribedMax. Without any, it lists the first ends of time
	// slices, which interrupt a goroutine even on the calm machine.
	Delays []Delay `json:"delays"`

	Seed    string `json:"seed"`             // of the shrunk run, as --seed takes it
	Replay  string `json:"replay,omitempty"` // left to the caller
	Hash    string `json:"trace_hash"`
	Failure string `json:"failure"`

	Runs       int     `json:"runs"`
	CPUSeconds float64 `json:"cpu_seconds"`
}

// A Delay is where one goroutine was held up, and what the others did meanwhile.
type Delay struct {
	Goroutine string `json:"goroutine"`
	// Kind is start or wake if the goroutine was new or woken, yield or slice if it was interrupted,
	// stall if it slept, and pause if all did.
	Kind      string     `json:"kind"`
	Place     Place      `json:"place"`
	Seconds   float64    `json:"seconds"`
	Meanwhile []Activity `json:"meanwhile"`
}

// An Activity is the steps of one goroutine during the delay of another.
type Activity struct {
	Goroutine string  `json:"goroutine"`
	Places    []Place `json:"places"`
	Fails     bool    `json:"fails,omitempty"` // at its last place
}

// findCause shrinks a failing run. It returns nil if the shrunk run does not repeat, or after an
// error, which must not change the verdict.
func (s *Search) findCause(ctx context.Context, t *Test) *Cause {
	plan, original := t.plan, t.Run
	original.cpu /= 2 // It ran twice.
	run := func(reduction Reduction) (Run, bool) {
		plan.Reduction = reduction
		r, err := t.binary.run(ctx, "-test.run="+t.Pattern, plan, firstGOGC, 2*time.Second+4*original.cpu)
		i := slices.IndexFunc(r.failures, original.failure.resembles)
		// A test that leaves the simulation only with fewer delays fails for another reason.
		if err != nil || i < 0 || !s.matches(r) || (r.unsupported != "" && original.unsupported == "") {
			return r, false
		}
		r.failure = r.failures[i]
		return r, true
	}
	shrinker := shrinker{kept: plan.Reduction, delays: original.delays}
	shrinker.kept.keys = original.keys
	shrinker.run = func(reduction Reduction) (Run, bool) {
		s.Shrinking(t, shrinker.delays)
		return run(reduction)
	}
	minimal := s.Reduction == nil && shrinker.shrink()

	kept := shrinker.kept
	plan.describe = shrinker.delays <= DescribedMax
	r, fails := run(kept)
	if !fails {
		return nil
	}
	c := &Cause{
		Before: original.delays, Count: r.delays, Minimal: minimal, LongStall: kept.stallMax > standardStallMax,
		Delays: describeDelays(r.events, r.failure), Seed: fmt.Sprintf("%d:%s", t.Seed, kept), Hash: r.Hash,
		Failure: r.failure.message, Runs: shrinker.runs + 1, CPUSeconds: (shrinker.cpu + r.cpu).Seconds(),
	}
	if kept.step > calmStep {
		c.Step = kept.step.Seconds()
	}
	return c
}

// describeDelays describes the delays that begin before a failure.
func describeDelays(events []event, f failure) []Delay {
	const slicesMax = 3
	names := goroutineNames{events: events, names: map[string]string{}}
	delays := []Delay{}
	for i, e := range events {
		if e.kind != "delay" || (e.detail == "slice" && len(delays) == slicesMax) {
			continue
		}
		d := Delay{Goroutine: names.of(e.goroutine), Kind: e.detail, Place: e.place(), Meanwhile: []Activity{}}
		var during []event
		for _, other := range events[i+1:] {
			d.Seconds = (other.time - e.time).Seconds()
			if other.kind == "resume" && other.goroutine == e.goroutine {
				break
			}
			isFailure := other.kind == "fail" && other.offset == f.offset
			if other.kind == "step" || isFailure {
				during = append(during, other)
			}
			if isFailure {
				break
			}
		}
		// What libraries do in the background matters only if the user's code does nothing.
		if own := slices.DeleteFunc(slices.Clone(during), func(e event) bool { return !e.place().Own }); len(own) > 0 {
			during = own
		}
		for _, other := range during {
			d.add(names.of(other.goroutine), other)
		}
		delays = append(delays, d)
	}
	return delays
}

// add records a step of another goroutine. The goroutine with the latest step comes last.
func (d *Delay) add(goroutine string, e event) {
	a := Activity{Goroutine: goroutine}
	if i := slices.IndexFunc(d.Meanwhile, func(a Activity) bool { return a.Goroutine == goroutine }); i >= 0 {
		a = d.Meanwhile[i]
		d.Meanwhile = slices.Delete(d.Meanwhile, i, i+1)
	}
	place := e.place()
	if len(a.Places) == 0 || a.Places[len(a.Places)-1].String() != place.String() {
		a.Places = append(a.Places, place)
	}
	a.Fails = e.kind == "fail"
	d.Meanwhile = append(d.Meanwhile, a)
}

// goroutineNames gives each goroutine a letter, since Go's own numbers vary between runs.
type goroutineNames struct {
	events []event
	names  map[string]string
}

// of returns a name such as "B (go at a.go:12)" or "A (TestPut)".
func (g goroutineNames) of(goroutine string) string {
	if name, found := g.names[goroutine]; found {
		return name
	}
	origin := ""
	for _, e := range g.events {
		if e.goroutine != goroutine {
			continue
		}
		outwards := slices.Clone(e.stack)
		slices.Reverse(outwards)
		i := slices.IndexFunc(outwards, frame.isOwn)
		switch {
		case e.creation.isOwn():
			origin = fmt.Sprintf("go at %s:%d", e.creation.ownName, e.creation.line)
		case e.detail == "start" && i >= 0: // The stack is that of its creator.
			origin = "started at " + e.place().String()
		case i >= 0:
			_, origin, _ = strings.Cut(path.Base(outwards[i].function), ".")
		default:
			continue
		}
		break
	}
	if origin == "" {
		first := g.events[slices.IndexFunc(g.events, func(e event) bool { return e.goroutine == goroutine })]
		origin = "started by " + first.creation.function
	}
	letter := string(rune('A' + len(g.names)%26))
	if round := len(g.names) / 26; round > 0 {
		letter += fmt.Sprint(round)
	}
	g.names[goroutine] = fmt.Sprintf("%s (%s)", letter, origin)
	return g.names[goroutine]
}
