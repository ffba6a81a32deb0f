package server

import (
	"context"
	"sync"
)

// room is a budget for which requests wait, in the order in which they came. One that needs more than there is gets all of it.
type room struct {
	size  int
	head  chan struct{} // held by the request whose turn it is
	freed chan struct{} // wakes that one

	mu   sync.Mutex
	used int
}

func newRoom(size int) *room {
	return &room{size: size, head: make(chan struct{}, 1), freed: make(chan struct{}, 1)}
}

// reserve waits for n of it. It returns what releases them, which may be called more than once; nil if ctx ended first.
func (r *room) reserve(ctx context.Context, n int) (release func()) {
	n = min(n, r.size)
	select {
	case r.head <- struct{}{}:
	case <-ctx.Done():
		return nil
	}
	defer func() { <-r.head }()
	for !r.add(n) {
		select {
		case <-r.freed:
		case <-ctx.Done():
			return nil
		}
	}
	return sync.OnceFunc(func() {
		r.add(-n)
		select {
		case r.freed <- struct{}{}:
		default:
		}
	})
}

func (r *room) add(n int) (fits bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if fits = r.used+n <= r.size; fits {
		r.used += n
	}
	return fits
}
