package admission

import (
	"context"
	"sync"
	"time"
)

// Room is a budget for which requests wait, in the order in which they came. One that needs more than there is gets all of it.
type Room struct {
	Size  int
	head  chan struct{} // held by the request whose turn it is
	freed chan struct{} // wakes that one

	mu   sync.Mutex
	used int
}

func NewRoom(size int) *Room {
	return &Room{Size: size, head: make(chan struct{}, 1), freed: make(chan struct{}, 1)}
}

// Reserve waits for n of it. It returns what releases them, which may be called more than once; nil if ctx ended first.
func (r *Room) Reserve(ctx context.Context, n int) (release func()) {
	n = min(n, r.Size)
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

// Borrow is reserve for a holder that may take as long as it likes, unless others wait. That is checked at each interval, and then evict is called.
func (r *Room) Borrow(ctx context.Context, n int, interval time.Duration, evict func()) (release func()) {
	free := r.Reserve(ctx, n)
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
				if r.HasWaiter() {
					evict()
				}
			}
		}
	}()
	return release
}

func (r *Room) add(n int) (fits bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if fits = r.used+n <= r.Size; fits {
		r.used += n
	}
	return fits
}

// Used returns how much is reserved.
func (r *Room) Used() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.used
}

// HasWaiter reports whether a request waits.
func (r *Room) HasWaiter() bool { return len(r.head) > 0 }
