package transport

import (
	"sync"
	"time"
)

// noticeDelay lets an append without entries, which brings a follower the commit index, travel with the next append. Sent alone, these notices and their
// answers are half of all packets while clients write one after the other. One waits only if the one before it was soon followed by entries, so that a
// follower's watchers learn of a single write at once. To raft this is a network that delays a message.
type noticeDelay struct {
	max  time.Duration
	late func() // sends what has waited in vain

	mu    sync.Mutex
	since time.Duration // of the first notice after the last entries; 0: there was none
	busy  bool          // entries followed the last notice within max
	timer *time.Timer
}

// hold reports whether a notice is to wait.
func (d *noticeDelay) hold(now time.Duration) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.since != 0 {
		return false // a leader that repeats itself is waiting for an answer
	}
	d.since = now
	switch {
	case !d.busy:
	case d.timer == nil:
		d.timer = time.AfterFunc(d.max, d.late)
	default:
		d.timer.Reset(d.max)
	}
	return d.busy
}

// entries notes that entries leave, and with them the notice that waits.
func (d *noticeDelay) entries(now time.Duration) {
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
