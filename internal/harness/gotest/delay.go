package gotest

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
)

// Up to describedMax delays are described in their order. Of more, only frequentMax places are.
const describedMax, frequentMax = 8, 3

// A Delay is where one goroutine was held up, and what the others did meanwhile.
type Delay struct {
	Goroutine Goroutine `json:"goroutine"`
	// Kind is start or wake if the goroutine was new or woken, yield or slice if it was
	// interrupted, stall if it slept, and pause if all did.
	Kind      string     `json:"kind"`
	Place     Place      `json:"place"`
	Callers   []Place    `json:"callers,omitempty"` // of Place, in the user's code
	Seconds   float64    `json:"seconds"`           // until it continues, or the test fails
	Meanwhile []Activity `json:"meanwhile"`
	Times     int        `json:"times,omitempty"` // set if it is the first of several at its place
}

// An Activity is the steps of one goroutine during the delay of another.
type Activity struct {
	Goroutine Goroutine `json:"goroutine"`
	Places    []Place   `json:"places"`
	Fails     bool      `json:"fails,omitempty"` // at its last place
}

// A Goroutine is identified by the order of creation, since Go's own numbers vary between runs.
type Goroutine struct {
	Number int    `json:"number"`
	Origin string `json:"origin"` // its function, or "go at FILE:LINE"
}

// describeDelays describes the delays of a run with the failure f.
func describeDelays(events []event, f failure) []Delay {
	var chosen []int // indexes of events
	for i, e := range events {
		if e.kind == "delay" && (e.detail != "slice" || e.place().Own) {
			chosen = append(chosen, i)
		}
	}
	times := map[Place]int{}
	if len(chosen) > describedMax {
		chosen = slices.DeleteFunc(chosen, func(i int) bool {
			times[events[i].place()]++
			return times[events[i].place()] > 1
		})
		slices.SortStableFunc(chosen, func(i, j int) int { return times[events[j].place()] - times[events[i].place()] })
		chosen = chosen[:min(len(chosen), frequentMax)]
	}
	goroutines, delays := findGoroutines(events), []Delay{}
	for _, i := range chosen {
		d := describeDelay(events[i], events[i+1:], f, goroutines)
		if times[d.Place] > 1 {
			d.Times = times[d.Place]
		}
		delays = append(delays, d)
	}
	return delays
}

// describeDelay follows the later events until the delay ends, or the test fails.
func describeDelay(e event, later []event, f failure, goroutines map[int]Goroutine) Delay {
	d := Delay{Goroutine: goroutines[e.goroutine], Kind: e.detail, Place: e.place(), Meanwhile: []Activity{}}
	if own := e.ownPlaces(); len(own) > 1 {
		d.Callers = own[1:]
	}
	var during []event
	for _, other := range later {
		d.Seconds = (other.time - e.time).Seconds()
		isFailure := other.kind == "fail" && other.offset == f.offset
		isCreation := e.detail == "start" && other.place().String() == d.Place.String()
		if (other.kind == "step" && !isCreation) || isFailure {
			during = append(during, other)
		}
		if isFailure || (other.kind == "resume" && other.goroutine == e.goroutine) {
			break
		}
	}
	// What libraries do in the background matters only if the user's code does nothing.
	hasOwn := slices.ContainsFunc(during, func(e event) bool { return e.place().Own })
	for _, other := range during {
		if other.place().Own || !hasOwn {
			d.add(goroutines[other.goroutine], other)
		}
	}
	return d
}

// add records a step of another goroutine. The goroutine with the latest step comes last.
func (d *Delay) add(g Goroutine, e event) {
	a := Activity{Goroutine: g}
	if i := slices.IndexFunc(d.Meanwhile, func(a Activity) bool { return a.Goroutine == g }); i >= 0 {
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

// findGoroutines names each goroutine after its first event in the user's code, if it has one.
func findGoroutines(events []event) map[int]Goroutine {
	goroutines, isFinal := map[int]Goroutine{}, map[int]bool{}
	for _, e := range events {
		if isFinal[e.goroutine] {
			continue
		}
		outermost, outermostOwn := "", ""
		for _, f := range e.stack {
			outermost = f.shortName()
			if f.isOwn() {
				_, outermostOwn, _ = strings.Cut(path.Base(f.function), ".")
			}
		}
		origin := outermostOwn
		switch {
		case e.goroutine == 1:
			origin = "main"
		case e.creation.isOwn():
			origin = fmt.Sprintf("go at %s:%d", e.creation.ownName, e.creation.line)
		case e.detail == "start" && e.place().Own: // The stack is that of its creator.
			origin = "started at " + e.place().String()
		case e.detail == "start":
			origin, outermost = "", "started by "+e.creation.shortName()
		}
		isFinal[e.goroutine] = origin != ""
		goroutines[e.goroutine] = Goroutine{e.goroutine, cmp.Or(origin, outermost, e.creation.shortName())}
	}
	return goroutines
}
