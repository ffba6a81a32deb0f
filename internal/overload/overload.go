// Package overload decides when a queue of writes refuses those that have waited too long.
//
// If writes arrive faster than a link or a disk carries them, a queue that is served in order grows
// until each write reaches the front just as its caller gives up, and then none succeeds. A fixed
// limit on the wait would prevent that, but would also refuse bursts and imports whose callers are
// patient. So the limit applies only after callers have been giving up while the queue advanced.
//
// While it applies, no caller gives up, so nothing shows whether it is still needed: a closed loop
// of patient callers always has late writes. The limit is therefore lifted on probation from time
// to time. It returns if the queue keeps growing, as that of a closed loop does not, or if callers
// give up again.
package overload

const (
	// WaitNanos is how long a write may wait in the queue during overload. It is short,
	// because the write must then still cross the link after another batch.
	WaitNanos   = 500_000_000
	windowNanos = 1_000_000_000
	// badWindowsMin is in how many consecutive windows callers must give up. A pause of the queue
	// is a single window, however long it is. The others allow for the backlog that a pause leaves.
	badWindowsMin = 4
	// calmNanos is the time without a late write after which the overload is over.
	calmNanos = 3_000_000_000
	// A probation lasts for probationNanos. In its first returnNanos the callers that were refused
	// come back. It fails if the open writes then grow by more than 1/growthPart.
	probationNanos, returnNanos = 30_000_000_000, 1_200_000_000
	growthPart                  = 4
	// The time until a probation starts at holdNanosMin. It doubles whenever callers give up during
	// one, since that wastes some seconds of writes.
	holdNanosMin, holdNanosMax = 10_000_000_000, 160_000_000_000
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

	state     state
	since     int64 // when the refusals or the probation began
	lateAt    int64 // when the queue last had a late write
	holdNanos int64 // from the first refusal until the probation
	openMax   int   // the most open writes with which the probation continues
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

// Observe must be called often. open counts the writes without a result, and backlog says whether
// some have been queued for WaitNanos. The result is whether to refuse those now.
func (d *Detector) Observe(now int64, open int, backlog bool) (refuse bool) {
	d.countWindow(now, backlog)
	if backlog {
		d.lateAt = now
	}
	switch age := now - d.since; {
	case now-d.lateAt >= calmNanos:
		d.state = normal
	case d.state == normal && d.badWindows >= badWindowsMin:
		d.beginRefusals(now, holdNanosMin)
	case d.state == refusing && age >= d.holdNanos:
		d.state, d.since, d.badWindows, d.openMax = onProbation, now, 0, open
	case d.state != onProbation:
	case age < returnNanos:
		d.openMax = max(d.openMax, open+open/growthPart+1)
	case d.badWindows > 0:
		d.beginRefusals(now, min(2*d.holdNanos, holdNanosMax))
	case open > d.openMax:
		d.beginRefusals(now, d.holdNanos)
	case age >= probationNanos:
		d.state = normal
	}
	return d.state == refusing && backlog
}

// Refuses reports whether the limit on the wait applies.
func (d *Detector) Refuses() bool { return d.state == refusing }

func (d *Detector) beginRefusals(now, holdNanos int64) {
	d.state, d.since, d.holdNanos = refusing, now, holdNanos
}

// countWindow ends the current window if it is complete. Without a backlog, the count starts over.
func (d *Detector) countWindow(now int64, backlog bool) {
	w := d.window
	if backlog && (!w.advanced || now-w.began < windowNanos) {
		return
	}
	d.window = window{began: now}
	d.badWindows++
	if !backlog || w.abandonedBytes == 0 || 2*w.abandonedBytes < w.doneBytes {
		d.badWindows = 0
	}
}
