package server

import (
	"context"
	"sync"
	"time"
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

// borrow is reserve for a holder that may take as long as it likes, unless others wait. That is checked at each interval, and then evict is called.
func (r *room) borrow(ctx context.Context, n int, interval time.Duration, evict func()) (release func()) {
	free := r.reserve(ctx, n)
	if free == nil {
		return nil
	}
	held, release := context.WithCancel(context.Background())
	go func() {
		defer free()
		for {
			select {
			case <-held.Done():
				return
			case <-time.After(interval):
				if len(r.head) > 0 {
					evict()
				}
			}
		}
	}()
	return release
}

func (r *room) add(n int) (fits bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if fits = r.used+n <= r.size; fits {
		r.used += n
	}
	return fits
}
