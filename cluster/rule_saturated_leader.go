package cluster

import "slices"

// A leader that its clients saturate has the same long delays as one that lacks CPU time, but its
// successor would be as slow. Only an experiment distinguishes them. So before a loaded leader
// reports that it is slow, it sheds its load for the end of an interval: the driver admits only
// keep-alives and a few other calls. If it is slow even so, and through another interval, it
// reports that and may hand over.
//
// Otherwise the load explains its delays, and it reports those that it has measured without load.
// That excuse ends with the load, when the delays grow clearly longer, or after some minutes.
// Without it a busy leader would interrupt its clients every few seconds.

const (
	// loadedRequestsMin is how many requests in an interval may explain late ticks.
	loadedRequestsMin = 500
	// sheddingIntervalsMax is the length of the experiment. The second interval keeps a single
	// hiccup from moving leadership.
	sheddingIntervalsMax = 2
	// excuseIntervalsMax is how long its result may hold: 5 min with the default timings.
	excuseIntervalsMax = 600
)

// sheddingStage is how far the experiment has come. In its first interval the load continues for
// two fifths of the time, and the calls in progress get another fifth to end.
type sheddingStage int

const (
	notShedding sheddingStage = iota
	sheddingDue
	sheddingDrains
	sheddingMeasures
)

// loadShedding is the state of the experiment.
type loadShedding struct {
	requests  int  // in the interval in progress
	crowded   bool // EventCrowded has come in that interval
	stage     sheddingStage
	intervals int // of the experiment, including the one in progress

	excuseAge     int // intervals since the last experiment
	calmIntervals int // in a row without load
}

// loadExcuse is the result of the experiment for one kind of delay, in nanoseconds.
type loadExcuse struct{ withLoad, withoutLoad int64 }

// ownWindows returns the windows of all delays that this node measures.
func (h *health) ownWindows() []*delayWindow {
	all := []*delayWindow{&h.disk, &h.cpu, &h.commits}
	for i := range h.links {
		all = append(all, &h.links[i].roundTrips)
	}
	return all
}

// advanceShedding runs at each tick, elapsed nanoseconds into an interval. Once the load is gone,
// it discards the interval's samples, and takes one of the disk, which nothing else may use now.
func (n *Node) advanceShedding(elapsed int64) {
	s, fifths := &n.health.shedding, elapsed*5/n.config.intervalNanos()
	switch {
	case s.stage == sheddingDue && fifths >= 2:
		s.stage = sheddingDrains
	case s.stage == sheddingDrains && fifths >= 3:
		s.stage = sheddingMeasures
		for _, w := range n.health.ownWindows() {
			w.current, w.sampled = 0, false
		}
		n.probeDisk()
	}
}

// updateExcuses runs just before an interval ends, and reports whether this node has led under a
// load that may explain its delays.
func (n *Node) updateExcuses() (loaded bool) {
	h, s := &n.health, &n.health.shedding
	// Many requests alone explain no slow disk or link: the followers have them too.
	loaded = n.isLeader() && (s.crowded || s.stage != notShedding ||
		s.requests >= loadedRequestsMin && h.cpu.steady() > slowMarginNanos[often]/2)
	s.requests, s.crowded, s.excuseAge = 0, false, s.excuseAge+1
	if s.calmIntervals++; loaded {
		s.calmIntervals = 0
	}
	for _, w := range h.ownWindows() {
		switch {
		case s.stage == sheddingMeasures && w.sampled:
			samples := slices.Sorted(slices.Values(w.longest[:max(1, w.count)]))
			w.excuse, s.excuseAge = &loadExcuse{samples[len(samples)/2], w.current}, 0
		case w.excuse == nil:
		case s.excuseAge > excuseIntervalsMax, s.calmIntervals > recentIntervals, w.current > n.config.intervalNanos(),
			threshold{frequency: mostly}.exceeds(w.steady(), w.excuse.withLoad):
			w.excuse = nil
		}
	}
	return loaded
}

// shedLoadIfSlow decides, at the end of an interval, whether the node sheds load in the next one.
// It returns true if the load may explain the node's delays, so that no node is to act on them.
// That holds even before it finds itself slow, since another node may find that first.
func (n *Node) shedLoadIfSlow(v healthView, loaded bool) (unproven bool) {
	s, self, slow := &n.health.shedding, v.find(n.config.ID), false
	unproven = loaded && self != nil && !n.isSlow(n.config.ID)
	for f := frequency(0); unproven && !slow && f < frequencies; f++ {
		_, slow = n.slowness(v, self, threshold{frequency: f})
	}
	switch {
	case !slow:
		s.stage, s.intervals = notShedding, 0
	case s.intervals == 0:
		s.stage, s.intervals = sheddingDue, 1
	case s.intervals < sheddingIntervalsMax:
		s.stage, s.intervals = sheddingMeasures, s.intervals+1
	default:
		s.stage, s.intervals, s.excuseAge = notShedding, 0, excuseIntervalsMax
		return false
	}
	return unproven
}

// hideDelays sets the lower estimates of a report that was not sent yet to 0. The node then counts
// neither as slow nor as fast.
func (r *healthReport) hideDelays() {
	for f := range frequencies {
		r.disk[f].atLeast, r.cpu[f].atLeast = 0, 0
		for i := range r.links {
			r.links[i].roundTrips[f].atLeast = 0
		}
	}
}
