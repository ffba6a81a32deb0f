package cluster

import "slices"

// A mean would hide pauses and packet loss, and a maximum would react to every hiccup. So a node
// divides time into intervals of one election timeout, keeps the longest delay of each, and
// summarizes the last windowIntervals of them by a few ranks.

const (
	// windowIntervals is the length of a delayWindow: 10 s with the default timings.
	windowIntervals = 20
	// windowIntervalsMin is how many intervals a window needs to show that a node is fast.
	windowIntervalsMin = 4
	// A delay counts only if it occurs both in the newest recentIntervals and before the newest
	// lastingIntervals. So a burst of up to 2 s does not count, nor slowness that is over.
	recentIntervals  = 4
	lastingIntervals = 8
	// unknownDelay is the upper estimate of a delay that was not measured. It exceeds every sample.
	unknownDelay = 1 << 50
)

// frequency says in how many intervals of a window a delay occurs.
type frequency int

const (
	sometimes frequency = iota // in 4 of 20, as with pauses or packet loss
	often                      // in 8
	mostly                     // in 16
	frequencies
)

// intervals returns the number of intervals in which a delay of frequency f occurs.
func (f frequency) intervals() int { return 4 << f }

// delayRange estimates a delay from both sides, in nanoseconds. The delay atLeast occurs with some
// frequency, and atMost with half of it. A node's lower estimate is always compared with the upper
// estimates of others, so a slow node is slow both longer and more often.
type delayRange struct{ atLeast, atMost int64 }

// delays summarizes a delayWindow, by frequency.
type delays [frequencies]delayRange

// unknownDelays is the summary of a window without samples.
var unknownDelays = delays{{0, unknownDelay}, {0, unknownDelay}, {0, unknownDelay}}

// delayWindow holds the longest delay of each of the last intervals that had a sample.
type delayWindow struct {
	longest [windowIntervals]int64 // newest first
	count   int                    // how many elements of longest are in use
	current int64                  // the longest delay of the interval in progress
	sampled bool                   // that interval has a sample
	// excuse is nil unless the node's own load is known to explain the delays.
	excuse *loadExcuse
}

// observe records a delay that ends now. A long one also counts for the earlier intervals that it
// has covered.
func (w *delayWindow) observe(nanos, intervalNanos int64) {
	nanos = min(max(nanos, 0), unknownDelay-1)
	w.current, w.sampled = max(w.current, nanos), true
	for i, rest := 0, nanos-intervalNanos/2; rest > 0 && i < w.count; i, rest = i+1, rest-intervalNanos {
		w.longest[i] = max(w.longest[i], nanos)
	}
}

// endInterval adds the interval in progress to the window, unless it had no sample.
func (w *delayWindow) endInterval() {
	if w.sampled {
		copy(w.longest[1:], w.longest[:])
		w.longest[0], w.count = w.current, min(w.count+1, windowIntervals)
		w.current, w.sampled = 0, false
	}
}

// steady returns the delay that has occurred in all but one of the newest recentIntervals.
func (w *delayWindow) steady() int64 {
	recent := [recentIntervals]int64(w.longest[:])
	slices.Sort(recent[:])
	return recent[1]
}

// summary returns the window's estimates. Intervals that are missing lower the lower estimates, but
// not the upper ones.
func (w *delayWindow) summary() delays {
	if w.count < windowIntervalsMin {
		return unknownDelays
	}
	sorted := w.longest
	slices.Sort(sorted[:])
	lasting := min(slices.Max(w.longest[:recentIntervals]), slices.Max(w.longest[lastingIntervals:]))
	if w.excuse != nil { // atMost stays, or other nodes would look slow next to this one
		lasting = min(lasting, w.excuse.withoutLoad)
	}
	var d delays
	for f := range frequencies {
		d[f].atLeast = min(lasting, sorted[windowIntervals-f.intervals()])
		d[f].atMost = sorted[windowIntervals-max(1, f.intervals()/2*w.count/windowIntervals)]
	}
	return d
}
