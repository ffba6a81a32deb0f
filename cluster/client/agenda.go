package client

import "container/heap"

// agenda holds each lease under the next instant at which the keeper must look at it. Leases that are renewed together share their instants, so the
// heap is one of instants: it stays small, and a renewal costs the same among ten leases as among a million.
type agenda struct {
	byInstant map[int64]*visit
	visits    visits
}

// visit is the leases of one instant. It is never empty.
type visit struct {
	at     int64
	leases []*Lease // each at its Lease.place
	place  int      // in the heap
}

// set moves a lease to an instant.
func (a *agenda) set(l *Lease, at int64) {
	a.remove(l)
	v := a.byInstant[at]
	if v == nil {
		if a.byInstant == nil {
			a.byInstant = map[int64]*visit{}
		}
		v = &visit{at: at}
		a.byInstant[at] = v
		heap.Push(&a.visits, v)
	}
	l.visit, l.place = v, len(v.leases)
	v.leases = append(v.leases, l)
}

func (a *agenda) remove(l *Lease) {
	v := l.visit
	if v == nil {
		return
	}
	last := len(v.leases) - 1
	moved := v.leases[last]
	v.leases[l.place], moved.place = moved, l.place
	v.leases[last], l.visit = nil, nil
	if v.leases = v.leases[:last]; last == 0 {
		delete(a.byInstant, v.at)
		heap.Remove(&a.visits, v.place)
	}
}

// first returns a lease of the earliest instant; nil: there is none.
func (a *agenda) first() (l *Lease, at int64) {
	if len(a.visits) == 0 {
		return nil, 0
	}
	v := a.visits[0]
	return v.leases[len(v.leases)-1], v.at
}

// visits is a heap.Interface.
type visits []*visit

func (h visits) Len() int           { return len(h) }
func (h visits) Less(i, j int) bool { return h[i].at < h[j].at }

func (h visits) Swap(i, j int) {
	h[i], h[j] = h[j], h[i]
	h[i].place, h[j].place = i, j
}

func (h *visits) Push(x any) {
	v := x.(*visit)
	v.place = len(*h)
	*h = append(*h, v)
}

func (h *visits) Pop() any {
	last := len(*h) - 1
	v := (*h)[last]
	(*h)[last], *h = nil, (*h)[:last]
	return v
}
