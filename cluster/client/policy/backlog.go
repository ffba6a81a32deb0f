package policy

// backlogMemoryNanos is for how long a wasted write affects the order. Otherwise a queue that would
// now just fit could keep failing its oldest writes.
const backlogMemoryNanos = 30_000_000_000

// backlog decides which queued operation the client sends next.
//
// If a program writes faster than the cluster commits, the excess may wait in the client, where no
// node can see it. Served in order, that queue grows until each write is sent just before its
// deadline, and then none succeeds. Such a wasted write shows how much time an attempt needs. While
// the oldest operation has less, the newest goes first. Nothing is refused early, because the same
// happens in an outage, after which the client can send all of them in time.
//
// After an outage, sending the patient operations may also take longer than a new one can wait. So
// while an operation with a shorter timeout than the oldest is queued, the oldest and the newest
// take turns. If the earliest deadline went first instead, short timeouts would starve long ones.
type backlog struct {
	needs     int64 // the time that an operation must have left; 0 until a write was wasted
	learnedAt int64 // when needs last grew
	now       int64 // when a write last succeeded or expired
}

// onExpired records that an attempt at a write has run out of time. The write counts as wasted if
// it had spent most of its time in the client.
func (b *backlog) onExpired(now int64, op *Operation) {
	b.now = now
	took := now - op.sentAt
	wasted := op.attempt == 1 && op.sentAt-op.startedAt >= took
	if needs := took + took/2; wasted && needs > b.needs {
		b.needs, b.learnedAt = needs, now
	}
}

// onDone records a successful attempt at a write. A quick one shows that the overload is over.
func (b *backlog) onDone(now int64, op *Operation) {
	b.now, b.needs = now, min(b.needs, 4*(now-op.sentAt))
	if now-b.learnedAt >= backlogMemoryNanos {
		b.needs = 0
	}
}

// next returns the operation that should leave the queue next, or nil if the queue is empty.
func (b *backlog) next(q *queue) *Operation {
	op := q.first
	isTooLate := op != nil && b.needs > 0 && op.Deadline != 0 && op.Deadline-b.now < b.needs
	if isTooLate || (q.hurried > 0 && q.tookFirst) {
		return q.last
	}
	return q.first
}
