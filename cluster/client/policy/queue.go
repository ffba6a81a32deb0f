package policy

// queue is a FIFO list of operations that wait until they may be sent. The links are in the
// operations, so that a cancelled operation is removed in constant time and queueing allocates
// nothing.
type queue struct {
	first, last *Operation
	length      int
}

// park appends the operation to the queue, and returns the Decision that tells the caller to wait
// until Client.Ready returns the operation.
func park(q *queue, op *Operation) Decision {
	op.state = stateParked
	op.list, op.previous, op.next = q, q.last, nil
	if q.last == nil {
		q.first = op
	} else {
		q.last.next = op
	}
	q.last = op
	q.length++
	return Decision{Action: Park}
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
}
