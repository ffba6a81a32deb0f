// Package linequeue writes lines to a file that may stop taking them: a pipe whose reader has exited or hangs, a terminal that is paused.
//
// Use New, write each line with one Write, and call Flush before the process exits. Write never waits for the file. When more than
// backlogBytesMax wait, the oldest lines are dropped, since the newest ones say why a process exits. Dropped lines are counted, and a line that
// reports them takes their place as soon as the file takes lines again.
//
// A write to a closed pipe ends a process by SIGPIPE if the pipe is its stdout or stderr: ignore that signal.
package linequeue

import (
	"bytes"
	"fmt"
	"io"
	"sync"
	"time"
)

const (
	// backlogBytesMax bounds the lines that wait for the file.
	backlogBytesMax = 1 << 20
	// stallTimeout is how long Flush waits for a file that takes nothing.
	stallTimeout = time.Second
	// flushTimeout is how long Flush waits for one that is slow.
	flushTimeout = 5 * time.Second
)

// Queue is an io.Writer. All methods may be called from anywhere.
type Queue struct {
	out io.Writer

	mu            sync.Mutex
	formatDropped func(dropped uint64) []byte
	lines         [][]byte
	bytes         int    // in lines
	dropped       uint64 // lines that are not reported yet
	writing       bool   // a line is on its way to the file

	wake     chan struct{} // lines wait
	progress chan struct{} // the file took a line, or refused it
}

// New returns a queue in front of out, which is never closed.
func New(out io.Writer) *Queue {
	q := &Queue{out: out, formatDropped: formatDroppedText, wake: make(chan struct{}, 1), progress: make(chan struct{}, 1)}
	go q.run()
	return q
}

func formatDroppedText(dropped uint64) []byte {
	return fmt.Appendf(nil, "(%d lines were dropped, because they were not read)\n", dropped)
}

// SetDroppedFormat sets what makes the line that reports dropped ones, for output that has a format of its own.
func (q *Queue) SetDroppedFormat(report func(dropped uint64) []byte) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.formatDropped = report
}

// Write queues a line and never fails.
func (q *Queue) Write(line []byte) (int, error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.lines = append(q.lines, bytes.Clone(line))
	q.bytes += len(line)
	for q.bytes > backlogBytesMax && len(q.lines) > 1 {
		q.pop()
		q.dropped++
	}
	notify(q.wake)
	return len(line), nil
}

// pop removes the oldest line. Called with mu held.
func (q *Queue) pop() []byte {
	line := q.lines[0]
	q.lines[0] = nil
	q.lines = q.lines[1:]
	q.bytes -= len(line)
	return line
}

func notify(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

func (q *Queue) run() {
	for range q.wake {
		for q.writeNext() {
			notify(q.progress)
		}
		notify(q.progress)
	}
}

// writeNext writes the oldest line, after a report of those that were dropped before it. It returns false when there is none.
func (q *Queue) writeNext() bool {
	q.mu.Lock()
	if q.writing = len(q.lines) > 0; !q.writing {
		q.mu.Unlock()
		return false
	}
	line, dropped, report := q.pop(), q.dropped, q.formatDropped
	q.dropped = 0
	q.mu.Unlock()

	var err error
	if dropped > 0 {
		_, err = q.out.Write(report(dropped))
	}
	if err == nil {
		dropped = 0
		_, err = q.out.Write(line)
	}
	if err != nil { // the next line may find another reader
		q.mu.Lock()
		q.dropped += dropped + 1
		q.mu.Unlock()
	}
	return true
}

// Flush waits until the file has taken all lines. It gives up on a file that takes none for a second, and on any after five.
func (q *Queue) Flush() {
	late, stalled := time.NewTimer(flushTimeout), time.NewTimer(stallTimeout)
	defer late.Stop()
	defer stalled.Stop()
	for q.hasPending() {
		select {
		case <-q.progress:
			stalled.Reset(stallTimeout)
		case <-stalled.C:
			return
		case <-late.C:
			return
		}
	}
}

func (q *Queue) hasPending() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.writing || len(q.lines) > 0
}
