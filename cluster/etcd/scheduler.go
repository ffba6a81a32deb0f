package etcd

import (
	"context"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/knobs"
)

// simulatedNode is a Node that runs the handlers' goroutines and timers itself, one at a time, so
// that a run can be repeated. Every goroutine, timer and wait of this package must therefore go
// through the functions in this file. A handler must not wait while it holds a mutex.
type simulatedNode interface {
	Go(func())
	// Await blocks until poll, which must not block, returns true.
	Await(poll func() bool)
	Now() time.Time
	WithTimeout(context.Context, time.Duration) (context.Context, context.CancelFunc)
	Knobs() knobs.Set
}

// start runs f in a new goroutine.
func (s *service) start(f func()) {
	if s.simulated != nil {
		s.simulated.Go(f)
		return
	}
	go f()
}

func (s *service) now() time.Time {
	if s.simulated != nil {
		return s.simulated.Now()
	}
	return time.Now()
}

func (s *service) withTimeout(ctx context.Context, d time.Duration) (context.Context, context.CancelFunc) {
	if s.simulated != nil {
		return s.simulated.WithTimeout(ctx, d)
	}
	return context.WithTimeout(ctx, d)
}

// receive waits for a value from c, or until c or stop is closed. stop may be nil.
func receive[T any](s *service, c <-chan T, stop <-chan struct{}) (value T, open, stopped bool) {
	if s.simulated != nil {
		return receiveSimulated(s.simulated, c, stop)
	}
	select {
	case value, open = <-c:
	case <-stop:
		stopped = true
	}
	return value, open, stopped
}

// receiveSimulated is a function of its own, so that the results of receive stay on the stack.
func receiveSimulated[T any](n simulatedNode, c <-chan T, stop <-chan struct{}) (value T, open, stopped bool) {
	n.Await(func() bool {
		select {
		case value, open = <-c:
			return true
		default:
			stopped = isClosed(stop)
			return stopped
		}
	})
	return value, open, stopped
}

// enqueueRenewal waits until it has sent r to c, or until stop is closed.
func (s *service) enqueueRenewal(c chan<- *renewal, r *renewal, stop <-chan struct{}) (sent bool) {
	if s.simulated != nil {
		s.simulated.Await(func() bool { return len(c) < cap(c) || isClosed(stop) })
		if len(c) < cap(c) {
			stop = nil // a select with two ready cases would choose at random
		}
	}
	select {
	case c <- r:
		return true
	case <-stop:
		return false
	}
}

func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}
