package sim

import "fmt"

// event is something that is scheduled to happen at a simulated time: a call of a handler with
// arguments. Handlers are named onX. It is unrelated to trace.Event, which reports what happened,
// and to cluster.Event, which is a node's input.
type event struct {
	eventKey
	handler func(*World, *event)
	// a, b and arg are the handler's arguments; a closure would cost an allocation for each event.
	// For an event of a process, a is the process's number and b its incarnation.
	a, b uint64
	arg  any
	// next links the events of one time bucket: it is the next event's index in eventQueue.slots
	// plus 1, or 0 at the end of the list.
	next uint64
}

// eventKey is the sort key of an event.
type eventKey struct {
	at int64
	// order holds the event's sequence number, which breaks ties in the order of scheduling, and in
	// its low bits the event's index in eventQueue.slots.
	order uint64
}

// eventQueue is the priority queue of all scheduled events. An event stays in one slot until it
// runs. Only the keys of near events are in the heap: keys are small and hold no pointer, so moving
// one needs no write barrier. Distant events, mostly deadlines that are obsolete by then, wait in
// one linked list for each bucket of time, which keeps the heap small.
//
// Invariant: every event up to the end of lastBucket is in the heap. The heap may hold more.
type eventQueue struct {
	heap    []eventKey // 4-ary: flatter than a binary heap, so fewer cache misses
	buckets []uint64   // by bucket: the slot of its first event, plus 1; 0 if it is empty
	// lastBucket is the last time bucket whose events were moved into the heap.
	lastBucket int64
	slots      []event
	free       []uint64 // the unused indexes of slots
	count      uint64   // events scheduled so far
}

const (
	// slotBits is the number of bits of eventKey.order that hold the event's index in
	// eventQueue.slots. It bounds how many events are scheduled at once, and leaves 40 bits for
	// sequence numbers.
	slotBits = 24
	// bucketBits makes each bucket of future events cover 2^23 ns, or 8.4 ms.
	bucketBits = 23
	// bucketsMax bounds the number of buckets. Events after 2.4 hours go directly into the heap.
	bucketsMax = 1 << 20
)

func (m eventKey) before(o eventKey) bool { return m.at < o.at || m.at == o.at && m.order < o.order }

func (m eventKey) slot() uint64 { return m.order & (1<<slotBits - 1) }

func (m eventKey) bucket() int64 { return m.at >> bucketBits }

// push schedules an event.
func (q *eventQueue) push(ev event) {
	slot := q.allocSlot()
	q.count++
	ev.order = q.count<<slotBits | slot
	if s := ev.bucket(); s > q.lastBucket && s < bucketsMax {
		for int64(len(q.buckets)) <= s {
			q.buckets = append(q.buckets, 0)
		}
		ev.next, q.buckets[s] = q.buckets[s], slot+1
	} else {
		q.heapPush(ev.eventKey)
	}
	q.slots[slot] = ev
}

// allocSlot returns an unused index of q.slots, in which an event can be stored.
func (q *eventQueue) allocSlot() uint64 {
	if last := len(q.free) - 1; last >= 0 {
		slot := q.free[last]
		q.free = q.free[:last]
		return slot
	}
	if len(q.slots) == 1<<slotBits {
		panic(fmt.Sprintf("sim: %d tasks wait at once", len(q.slots)))
	}
	q.slots = append(q.slots, event{})
	return uint64(len(q.slots) - 1)
}

// pop removes the earliest event and stores it in ev. It returns false if the queue is empty.
func (q *eventQueue) pop(ev *event) bool {
	q.refillHeap()
	last := len(q.heap) - 1
	if last < 0 {
		return false
	}
	slot := q.heap[0].slot()
	*ev = q.slots[slot]
	q.slots[slot].arg = nil // lets the argument be garbage collected
	q.free = append(q.free, slot)
	m := q.heap[last]
	q.heap = q.heap[:last]
	if last > 0 {
		q.siftDown(m)
	}
	return true
}

// refillHeap moves the events of the next time buckets into the heap, until the heap's first event
// is the earliest of all.
func (q *eventQueue) refillHeap() {
	for q.lastBucket+1 < int64(len(q.buckets)) && (len(q.heap) == 0 || q.heap[0].bucket() > q.lastBucket) {
		q.lastBucket++
		for next := q.buckets[q.lastBucket]; next != 0; {
			ev := &q.slots[next-1]
			q.heapPush(ev.eventKey)
			next = ev.next
		}
	}
}

// heapPush inserts a key into the heap.
func (q *eventQueue) heapPush(m eventKey) {
	q.heap = append(q.heap, m)
	i := len(q.heap) - 1
	for i > 0 {
		parent := (i - 1) / 4
		if !m.before(q.heap[parent]) {
			break
		}
		q.heap[i] = q.heap[parent]
		i = parent
	}
	q.heap[i] = m
}

// siftDown replaces the root of the heap by m and restores the heap order.
func (q *eventQueue) siftDown(m eventKey) {
	heap := q.heap
	i := 0
	for {
		c := 4*i + 1
		if c >= len(heap) {
			break
		}
		least, next := c, heap[c]
		for c++; c < min(4*i+5, len(heap)); c++ {
			if heap[c].before(next) {
				least, next = c, heap[c]
			}
		}
		if !next.before(m) {
			break
		}
		heap[i] = next
		i = least
	}
	heap[i] = m
}
