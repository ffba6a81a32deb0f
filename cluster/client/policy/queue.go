package policy

import "container/list"

// searchedMax bounds how many operations mostPatient compares. If a program cancels all its calls,
// each may cause a search, so complete searches would take quadratic time.
const searchedMax = 1024

// queue is a list of the operations that wait until they may be sent, oldest first. The links are
// in the operations, so that a cancelled operation is removed in constant time.
type queue struct {
	first, last *Operation
	length      int
	hurried     list.List // those operations that may overtake, oldest first: see backlog
}

// add appends the operation to the queue.
func (q *queue) add(op *Operation, isHurried bool) {
	op.state = stateParked
	op.list, op.previous, op.next = q, q.last, nil
	if q.last == nil {
		q.first = op
	} else {
		q.last.next = op
	}
	q.last = op
	q.length++
	if isHurried {
		op.hurried = q.hurried.PushBack(op)
	}
}

func (q *queue) remove(op *Operation) {
	if op.previous == nil {
		q.first = op.next
	} else {
		op.previous.next = op.next
	}
	if op.next == nil {
		q.last = op.previous
	} else {
		op.next.previous = op.previous
	}
	op.list, op.previous, op.next = nil, nil, nil
	q.length--
	if op.hurried != nil {
		q.hurried.Remove(op.hurried)
		op.hurried = nil
	}
}

// mostPatient returns the operation with the most time left among the oldest one and the newest
// searchedMax. It misses a patient operation only until the older ones have expired.
func (q *queue) mostPatient() *Operation {
	best := q.first
	for op, n := q.last, 0; op != nil && n < searchedMax; op, n = op.previous, n+1 {
		if op.expiresAt() > best.expiresAt() {
			best = op
		}
	}
	return best
}
