package policy

// searchedMax bounds the search of mostPatient, which repeats for each operation if a program
// cancels all of them. If the cluster can carry the load, fewer writes begin during one commit, so
// those with too little time to open a session can't hide a patient one.
const searchedMax = 1024

// queue is a list of the operations that wait until they may be sent, oldest first. The links are
// in the operations, so that a cancelled operation is removed in constant time and queueing
// allocates nothing.
type queue struct {
	first, last *Operation
	length      int
	hurried     int  // number of operations with Operation.hurried
	tookFirst   bool // the last operation that left for an attempt was the oldest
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
	op.hurried = op.isLessPatientThan(q.first)
	if op.hurried {
		q.hurried++
	}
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
	if op.hurried {
		q.hurried--
	}
}

// mostPatient returns the operation with the most time left among the oldest one and the newest
// searchedMax, or nil if the queue is empty.
func (q *queue) mostPatient() *Operation {
	best := q.first
	for op, n := q.last, 0; op != nil && n < searchedMax; op, n = op.previous, n+1 {
		if op.expiresAt() > best.expiresAt() {
			best = op
		}
	}
	return best
}
