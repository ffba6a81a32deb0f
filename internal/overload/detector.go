package overload

import "math/bits"

const (
	// WaitNanos is the wait from which a write is late. It is short, because the write must then
	// still cross the link after another batch.
	WaitNanos = 500_000_000
	// marginNanos allows for the jitter of ticks, of batches and of a cancellation's path.
	marginNanos = WaitNanos / 2
	// pauseNanos without a sent write are a pause. The writes in flight then fail because of that,
	// and not because of their wait.
	pauseNanos = 2_000_000_000
	// calmNanos without a late write end an overload.
	calmNanos = 3_000_000_000
	// reportNanos is for how long after an episode the overload is reported. It covers the time in
	// which the queue grows again.
	reportNanos = 15_000_000_000
)

// detector learns from wasted writes when callers leave.
type detector struct {
	sentAt, lateAt int64 // when a write was last sent, and when one was last late
	// classes divides the callers by the age at which they leave: below about 1, 2, 4, 8 or 16 s,
	// or later. A wait that is too long for impatient callers must not get patient ones refused.
	classes [6]callerClass
}

// Sent records that a write leaves the queue, and returns how long it has waited.
func (d *detector) Sent(now, arrived int64) (waited int64) {
	d.noteWait(now, now-arrived)
	d.sentAt = now
	return now - arrived
}

// noteWait records that a write has waited. After a calm, it forgets the previous overload.
func (d *detector) noteWait(now, waited int64) {
	if waited < WaitNanos {
		return
	}
	if d.isCalm(now) {
		clear(d.classes[:])
	}
	d.lateAt = now
}

// Abandoned records that a write was sent after a wait, and has lost its caller at that age.
func (d *detector) Abandoned(now, waited, age, timeout int64) {
	if waited >= WaitNanos && now-d.sentAt < pauseNanos {
		class := min(bits.Len64(uint64(age)>>30), len(d.classes)-1)
		d.classes[class].onWasted(now, waited, age, timeout)
	}
}

// observe starts the episodes that the writes which are still queued call for. It returns the
// classes of callers that have had an episode in this overload.
func (d *detector) observe(now int64, writes []Write) (classes []*callerClass) {
	if len(writes) > 0 {
		d.noteWait(now, now-writes[0].Arrived)
	}
	for i := range d.classes {
		if c := &d.classes[i]; c.episodeEnd != 0 && !d.isCalm(now) {
			c.observe(now, writes)
			classes = append(classes, c)
		}
	}
	return classes
}

// Overloaded reports whether the queue is in an episode, or has lately been in one.
func (d *detector) Overloaded(now int64) bool {
	for i := range d.classes {
		if end := d.classes[i].episodeEnd; end != 0 && now < end+reportNanos {
			return !d.isCalm(now)
		}
	}
	return false
}

func (d *detector) isCalm(now int64) bool { return now-d.lateAt >= calmNanos }
