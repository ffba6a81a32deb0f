// Package overload decides when a queue of writes refuses those that have waited too long.
//
// If writes arrive faster than a link or a disk carries them, a queue that is served in order grows
// until each write reaches the front just as its caller gives up, and then none succeeds. A fixed
// limit on the wait would prevent that, but would also refuse bursts and imports whose callers are
// patient. So the limit applies only after callers have been giving up while the queue advanced.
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
)

// Detector watches one queue. It counts writes by their size, so that small writes with a short
// timeout don't outweigh an import. Times are in nanoseconds. The zero value is ready for use.
type Detector struct {
	window      window
	badWindows  int   // in a row, in which at least a third of the bytes was abandoned
	refuseUntil int64 // the end of the overload, unless another write is refused; 0: none yet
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

// MustRefuse is called often. backlog says whether the queue holds writes that have waited
// for WaitNanos, and the result is whether to refuse those now.
func (d *Detector) MustRefuse(now int64, backlog bool) bool {
	if !backlog {
		d.window, d.badWindows = window{began: now}, 0
		return false
	}
	if w := d.window; w.advanced && now-w.began >= windowNanos {
		d.window = window{began: now}
		d.badWindows++
		if w.abandonedBytes == 0 || 2*w.abandonedBytes < w.doneBytes {
			d.badWindows = 0
		}
	}
	if d.badWindows < windowsMin && (d.refuseUntil == 0 || now >= d.refuseUntil) {
		return false
	}
	d.refuseUntil = now + calmNanos
	return true
}
