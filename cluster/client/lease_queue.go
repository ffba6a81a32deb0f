package client

import "container/heap"

// leaseQueue is a priority queue of leases, ordered by the time at which the leaseKeeper must next
// renew each lease or declare it lost. Leases with the same time share a bucket, and the heap holds
// buckets. The heap therefore stays small, and a renewal costs the same among ten leases as among a
// million.
type leaseQueue struct {
	byTime  map[int64]*leaseBucket
	buckets bucketHeap
}

// leaseBucket holds the leases that are due at the same time. A bucket is never empty.
type leaseBucket struct {
	at     int64
	leases []*Lease // leases[i].bucketIndex == i
	index  int      // position in the heap
}

// set schedules a lease for the given time, and removes it from its previous bucket.
func (a *leaseQueue) set(l *Lease, at int64) {
	a.remove(l)
	v := a.byTime[at]
	if v == nil {
		if a.byTime == nil {
			a.byTime = map[int64]*leaseBucket{}
		}
		v = &leaseBucket{at: at}
		a.byTime[at] = v
		heap.Push(&a.buckets, v)
	}
	l.bucket, l.bucketIndex = v, len(v.leases)
	v.leases = append(v.leases, l)
}

func (a *leaseQueue) remove(l *Lease) {
	v := l.bucket
	if v == nil {
		return
	}
	last := len(v.leases) - 1
	moved := v.leases[last]
	v.leases[l.bucketIndex], moved.bucketIndex = moved, l.bucketIndex
	v.leases[last], l.bucket = nil, nil
	if v.leases = v.leases[:last]; last == 0 {
		delete(a.byTime, v.at)
		heap.Remove(&a.buckets, v.index)
	}
}

// first returns one of the leases that are due first, or nil if the queue is empty.
func (a *leaseQueue) first() (l *Lease, at int64) {
	if len(a.buckets) == 0 {
		return nil, 0
	}
	v := a.buckets[0]
	return v.leases[len(v.leases)-1], v.at
}

// renewing returns the leases with a keep-alive in progress.
func (a *leaseQueue) renewing() (leases []*Lease) {
	for _, bucket := range a.buckets {
		for _, l := range bucket.leases {
			if l.renewing {
				leases = append(leases, l)
			}
		}
	}
	return leases
}

// bucketHeap implements heap.Interface, with the earliest bucket on top.
type bucketHeap []*leaseBucket

func (h bucketHeap) Len() int           { return len(h) }
func (h bucketHeap) Less(i, j int) bool { return h[i].at < h[j].at }

func (h bucketHeap) Swap(i, j int) {
	h[i], h[j] = h[j], h[i]
	h[i].index, h[j].index = i, j
}

func (h *bucketHeap) Push(x any) {
	v := x.(*leaseBucket)
	v.index = len(*h)
	*h = append(*h, v)
}

func (h *bucketHeap) Pop() any {
	last := len(*h) - 1
	v := (*h)[last]
	(*h)[last], *h = nil, (*h)[:last]
	return v
}
