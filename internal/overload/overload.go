// Package overload decides when a queue of writes refuses those that have waited too long.
//
// If writes arrive faster than a link or a disk carries them, a queue that is served in order grows
// until each write reaches the front just as its caller gives up, and then none succeeds. A fixed
// limit on the wait would prevent that, but would also refuse bursts and imports whose callers are
// patient. So the limit applies only after callers have been giving up while the queue advanced.
//
// While it applies, no caller gives up, so nothing shows whether it is still needed: a closed loop
// of patient callers always has late writes. The limit is therefore lifted on probation from time
// to time, and returns as soon as callers give up again.
package overload

const (
	// WaitNanos is how long a write may wait in the queue during overload.
	WaitNanos   = 500_000_000
	windowNanos = 1_000_000_000
	// windowsMin is in how many consecutive windows callers must give up. A pause of the queue is
	// a single window, however long it is. The others allow for the backlog that a pause leaves.
	windowsMin = 4
	// calmNanos is the time without a refusal after which the overload is over.
	calmNanos = 3_000_000_000
	// The time until a probation starts at holdNanosMin, and doubles with each one that fails,
	// since that wastes some seconds of writes.
	holdNanosMin, holdNanosMax = 60_000_000_000, 480_000_000_000
)

type state uint8

const (
	normal state = iota
	refusing
	onProbation
)

// Detector watches one queue. It counts writes by their size, so that small writes with a short
// timeout don't outweigh an import. Times are in nanoseconds. The zero value is ready for use.
type Detector struct {
	window     window
	badWindows int // in a row, in which at least a third of the bytes was abandoned
	state      state
	since      int64 // when the refusals or the probation began
	refusedAt  int64 // when a write was last refused
	holdNanos  int64 // from the first refusal until the probation
}

// window lasts for windowNanos, and then until the queue has advanced.
type window struct {
	began                     int64
	doneBytes, abandonedBytes int
	advanced                  bool
}

// Done records that a write has its result. bytes is 0 if its caller had given up.
func (d *Detector) Done(bytes int) {
	d.window.doneBytes, d.window.advanced = d.window.doneBytes+bytes, true
}

// Abandoned records that a write has expired or was canceled.
func (d *Detector) Abandoned(bytes int) { d.window.abandonedBytes += bytes }

// Observe must be called often. backlog says whether the queue holds writes that have waited for
// WaitNanos. The result is whether to refuse those now.
func (d *Detector) Observe(now int64, backlog bool) (refuse bool) {
	d.countWindow(now, backlog)
	switch {
	case d.state == normal && d.badWindows >= windowsMin:
		d.beginRefusals(now, holdNanosMin)
	case d.state == refusing && now-d.refusedAt >= calmNanos:
		d.state = normal
	case d.state == refusing && now-d.since >= d.holdNanos:
		d.state, d.since, d.badWindows = onProbation, now, 0
	case d.state == onProbation && d.badWindows > 0:
		d.beginRefusals(now, min(2*d.holdNanos, holdNanosMax))
	case d.state == onProbation && now-d.since >= holdNanosMin:
		d.state = normal
	}
	refuse = d.state == refusing && backlog
	if refuse {
		d.refusedAt = now
	}
	return refuse
}

// Refuses reports whether the limit on the wait applies.
func (d *Detector) Refuses() bool { return d.state == refusing }

func (d *Detector) beginRefusals(now, holdNanos int64) {
	d.state, d.since, d.refusedAt, d.holdNanos = refusing, now, now, holdNanos
}

// countWindow ends the current window if it is complete. Without a backlog, none counts.
func (d *Detector) countWindow(now int64, backlog bool) {
	w := d.window
	switch {
	case !backlog:
		d.window, d.badWindows = window{began: now}, 0
	case !w.advanced || now-w.began < windowNanos:
	case w.abandonedBytes == 0 || 2*w.abandonedBytes < w.doneBytes:
		d.window, d.badWindows = window{began: now}, 0
	default:
		d.window = window{began: now}
		d.badWindows++
	}
}
