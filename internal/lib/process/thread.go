package process

import (
	"errors"
	"runtime"
	"sync"
)

// ErrClosed is returned for work that comes after Close.
var ErrClosed = errors.New("the thread has ended")

// Thread is an operating-system thread that is kept: some of what the kernel does for a process holds for the thread that asked for
// it, such as a network namespace, and the promise to kill a child when its parent dies. It is safe for concurrent use; functions
// run one after the other.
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

// run stays locked to its thread, which so ends with it and is not given to other goroutines.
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

// Run calls f on the thread and returns what it returns.
func (t *Thread) Run(f func() error) error {
	done := make(chan error, 1)
	select {
	case t.work <- func() { done <- f() }:
		return <-done
	case <-t.ended:
		return ErrClosed
	}
}

// Close ends the thread, and with it what lasts as long as it.
func (t *Thread) Close() { t.once.Do(func() { close(t.ended) }) }

var lasting = sync.OnceValue(NewThread)

// OnThread calls f on a thread that lives as long as this process.
func OnThread(f func() error) error { return lasting().Run(f) }
