package overload

const (
	// WaitNanos is the wait from which a write is late. It is short, because the write must then
	// still cross the link after another batch.
	WaitNanos = 500_000_000
	// marginNanos allows for the jitter of ticks, of batches and of a cancellation's path.
	marginNanos = WaitNanos / 2
	// pauseNanos without a sent write are a pause. The writes in flight then fail because of that,
	// and not because of their wait.
	pauseNanos = 2_000_000_000
	// graceNanos is for how long writes must be wasted, with gaps below wasteGapNanosMax, before
	// the first episode. That allows for the backlog that a pause leaves.
	graceNanos       = 4_000_000_000
	wasteGapNanosMax = 10_000_000_000
	// episodeNanos is for how long new writes are part of an episode.
	episodeNanos = 6_000_000_000
	// memoryNanos is for how long a wasted write can start episodes. Finding out again when callers
	// leave wastes about two batches.
	memoryNanos = 30_000_000_000
	// waitNanosMax is the longest wait between two episodes. Older clients and followers don't say
	// when a caller leaves, so their writes seem to be useful until the node's own timeout.
	waitNanosMax = 4_000_000_000
	// calmNanos without a late write end an overload.
	calmNanos = 3_000_000_000
	// reportNanos is for how long after an episode the overload is reported. It covers the time in
	// which the queue grows again.
	reportNanos = 15_000_000_000
)

// detector learns from wasted writes when callers leave, and starts and ends episodes.
type detector struct {
	sentAt   int64 // when a write was last sent
	lateAt   int64 // when a write was last late
	wastedAt int64 // when a write was last wasted; 0: never
	graceEnd int64
	// episodeEnd is the time before which a write must have arrived to be part of an episode, or 0.
	// It stays part of it afterwards. Otherwise the held writes would be sent just as their callers
	// leave.
	episodeEnd int64

	// These fields describe the wasted writes, until forgetAt. That is 0 before the first episode.
	forgetAt int64
	hangUp   int64 // the highest age at which a caller has left before its timeout
	timeout  int64 // the longest timeout that has passed
	waitMax  int64 // a little below the shortest wait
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
		*d = detector{sentAt: d.sentAt}
	}
	d.lateAt = now
}

// observe records that a write is still queued, and starts an episode if it would soon be wasted.
func (d *detector) observe(now, arrived int64) {
	d.noteWait(now, now-arrived)
	if d.remembers(now) && arrived >= d.episodeEnd && now-arrived >= d.waitMax {
		d.episodeEnd = now + episodeNanos
	}
}

// Abandoned records that a write was sent after a wait, and has lost its caller at that age.
func (d *detector) Abandoned(now, waited, age, timeout int64) {
	if waited < WaitNanos || now-d.sentAt >= pauseNanos {
		return
	}
	isFirst := d.wastedAt == 0 || now-d.wastedAt >= wasteGapNanosMax
	if isFirst {
		d.graceEnd = now + graceNanos
	}
	if !d.remembers(now) && (isFirst || d.forgetAt != 0) {
		d.forgetAt, d.hangUp, d.timeout, d.waitMax = 0, 0, 0, waitNanosMax
	}
	d.wastedAt, d.waitMax = now, min(d.waitMax, max(WaitNanos, waited-marginNanos))
	hadEpisode := d.episodeEnd != 0 && now < d.episodeEnd+memoryNanos
	if !hadEpisode && now < d.graceEnd {
		return
	}
	// Only a more patient caller renews the memory. Otherwise an impatient client could keep the
	// long timeout of an earlier overload in force permanently.
	switch expired := age >= timeout-marginNanos; {
	case expired && timeout > d.timeout:
		d.timeout = timeout
	case !expired && age > d.hangUp:
		d.hangUp = age
	default:
		return
	}
	d.forgetAt, d.episodeEnd = now+memoryNanos, now+episodeNanos
}

// Overloaded reports whether the queue is in an episode, or has lately been in one.
func (d *detector) Overloaded(now int64) bool { return d.isInEpisode(now, now-reportNanos) }

func (d *detector) isInEpisode(now, arrived int64) bool {
	return d.episodeEnd != 0 && arrived < d.episodeEnd && !d.isCalm(now)
}

func (d *detector) remembers(now int64) bool { return d.forgetAt != 0 && now < d.forgetAt }

func (d *detector) isCalm(now int64) bool { return now-d.lateAt >= calmNanos }

// isTooShort reports whether a late write with that timeout would probably be wasted.
func (d *detector) isTooShort(timeout int64) bool {
	return timeout < max(d.timeout+marginNanos, d.hangUp+WaitNanos)
}

// mayHangUp reports whether the caller of a write of that age may still hang up.
func (d *detector) mayHangUp(age int64) bool { return age <= d.hangUp+marginNanos }
