package process

import (
	"errors"
	"runtime"
	"sync"
)

// ErrClosed is returned by Run after Close.
var ErrClosed = errors.New("the thread has ended")

// Thread is a dedicated OS thread. Some kernel state belongs to a thread and not to its process,
// such as the network namespace and the parent-death signal of children. A Thread is safe for
// concurrent use, and runs one function at a time.
type Thread struct {
	work  chan func()
	ended chan struct{} // closed by Close
	once  sync.Once
}

// NewThread starts a thread.
func NewThread() *Thread {
	t := &Thread{work: make(chan func()), ended: make(chan struct{})}
	go t.run()
	return t
}

// run executes the functions that Run sends. It never unlocks its OS thread, so the thread exits
// with run and is not reused for other goroutines.
func (t *Thread) run() {
	runtime.LockOSThread()
	for {
		select {
		case f := <-t.work:
			f()
		case <-t.ended:
			return
		}
	}
}

// Run calls f on the thread and returns its result.
func (t *Thread) Run(f func() error) error {
	done := make(chan error, 1)
	select {
	case t.work <- func() { done <- f() }:
		return <-done
	case <-t.ended:
		return ErrClosed
	}
}

// Close ends the thread. On Linux that kills the children that were started on it.
func (t *Thread) Close() { t.once.Do(func() { close(t.ended) }) }

var permanentThread = sync.OnceValue(NewThread)

// OnThread calls f on a thread that exists until this process exits.
func OnThread(f func() error) error { return permanentThread().Run(f) }
