package transport

import (
	"sync"
	"time"
)

// commitNoticeDelay briefly delays a commit notice, so that it can share a packet with the next
// append. A commit notice is a MsgApp without entries, which gives a follower the new commit index.
// Sent alone, notices and their responses are half of all packets while clients write sequentially.
//
// A notice is delayed only if the previous notice was soon followed by entries, so that a
// follower's watchers see an isolated write immediately. For Raft the delay is just network
// latency.
type commitNoticeDelay struct {
	max   time.Duration
	flush func() // sends the notice if no entries follow within max

	mu sync.Mutex
	// since is when the first commit notice after the last log entries was queued, or 0 if there
	// was none.
	since time.Duration
	// busy is true if log entries followed the previous commit notice within the duration max.
	busy  bool
	timer *time.Timer
}

// shouldDelay reports whether a commit notice (an append without entries) should wait for the next
// append, and starts the timer if so.
func (d *commitNoticeDelay) shouldDelay(now time.Duration) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.since != 0 {
		return false // a leader that repeats a notice is waiting for a response
	}
	d.since = now
	switch {
	case !d.busy:
	case d.timer == nil:
		d.timer = time.AfterFunc(d.max, d.flush)
	default:
		d.timer.Reset(d.max)
	}
	return d.busy
}

// onEntries records that entries are being sent. A delayed commit notice is sent in the same
// packet.
func (d *commitNoticeDelay) onEntries(now time.Duration) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.since == 0 {
		return
	}
	if d.timer != nil {
		d.timer.Stop()
	}
	d.busy, d.since = now-d.since < d.max, 0
}
