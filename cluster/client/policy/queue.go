package policy

import "container/heap"

// queue is a list of the operations that wait until they may be sent, oldest first. The links are
// in the operations, so that a cancelled operation is removed in constant time and queueing
// allocates nothing.
type queue struct {
	first, last *Operation
	length      int
	hurried     int  // number of operations with Operation.hurried
	tookFirst   bool // the last operation that left for an attempt was the oldest
	// byDeadline is either empty or holds all operations. mostPatient fills it, so that the other
	// methods pay for it only while a session is being opened.
	byDeadline deadlineHeap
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
	if len(q.byDeadline) > 0 {
		heap.Push(&q.byDeadline, op)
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
	if len(q.byDeadline) > 0 {
		heap.Remove(&q.byDeadline, op.heapIndex)
	}
}

// mostPatient returns the operation with the most time left, or nil if the queue is empty. A scan
// of the list would take quadratic time when a program cancels all its calls, newest first.
func (q *queue) mostPatient() *Operation {
	if q.length == 0 {
		return nil
	}
	if len(q.byDeadline) == 0 {
		for op := q.first; op != nil; op = op.next {
			heap.Push(&q.byDeadline, op)
		}
	}
	return q.byDeadline[0]
}

// deadlineHeap implements heap.Interface, with the latest deadline on top.
type deadlineHeap []*Operation

func (h deadlineHeap) Len() int           { return len(h) }
func (h deadlineHeap) Less(i, j int) bool { return h[i].expiresAt() > h[j].expiresAt() }

func (h deadlineHeap) Swap(i, j int) {
	h[i], h[j] = h[j], h[i]
	h[i].heapIndex, h[j].heapIndex = i, j
}

func (h *deadlineHeap) Push(x any) {
	op := x.(*Operation)
	op.heapIndex = len(*h)
	*h = append(*h, op)
}

func (h *deadlineHeap) Pop() any {
	last := len(*h) - 1
	op := (*h)[last]
	(*h)[last], *h = nil, (*h)[:last]
	return op
}
