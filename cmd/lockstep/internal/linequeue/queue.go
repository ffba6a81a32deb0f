// Package linequeue provides a non-blocking writer for log lines. It protects a process from an
// output that stalls or breaks, such as a pipe whose reader hangs or has exited, or a paused
// terminal.
//
// Call New, write each line with one Write, and call Flush before the process exits. If more than
// backlogBytesMax are queued, the oldest lines are dropped, because the newest lines explain why a
// process exits. As soon as the output accepts lines again, a line reports how many were dropped.
//
// The caller should ignore SIGPIPE: a write to a closed stdout or stderr would kill the process.
package linequeue

import (
	"bytes"
	"fmt"
	"io"
	"sync"
	"time"
)

const (
	// backlogBytesMax limits the total size of the queued lines.
	backlogBytesMax = 1 << 20
	// stallTimeout is how long Flush waits for an output that accepts nothing.
	stallTimeout = time.Second
	// flushTimeout limits the total time of Flush, for an output that is slow.
	flushTimeout = 5 * time.Second
)

// Queue is an io.Writer that queues lines for a background goroutine. It is safe for concurrent
// use.
type Queue struct {
	out io.Writer

	mu            sync.Mutex
	formatDropped func(dropped uint64) []byte
	lines         [][]byte
	bytes         int    // the total size of lines
	dropped       uint64 // dropped lines that are not reported yet
	writing       bool   // the goroutine is writing a line to out

	wake     chan struct{} // signals that lines are queued
	progress chan struct{} // signals that a write to out has returned
}

// New returns a queue that writes to out. It never closes out.
func New(out io.Writer) *Queue {
	q := &Queue{
		out: out, formatDropped: formatDroppedText, wake: make(chan struct{}, 1), progress: make(chan struct{}, 1),
	}
	go q.run()
	return q
}

func formatDroppedText(dropped uint64) []byte {
	return fmt.Appendf(nil, "(%d lines were dropped, because they were not read)\n", dropped)
}

// SetDroppedFormat sets the function that formats the line about dropped lines. It is for output
// that must keep a format, such as JSON.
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

// pop removes and returns the oldest line. The caller must hold mu.
func (q *Queue) pop() []byte {
	line := q.lines[0]
	q.lines[0] = nil
	q.lines = q.lines[1:]
	q.bytes -= len(line)
	return line
}

// notify sends on c without blocking.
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

// writeNext writes the oldest line, preceded by the report of any lines dropped before it. It
// returns false if the queue is empty.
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
	// After a write error the line counts as dropped. Later lines are still tried, because a named
	// pipe may get a new reader.
	if err != nil {
		q.mu.Lock()
		q.dropped += dropped + 1
		q.mu.Unlock()
	}
	return true
}

// Flush waits until all lines are written. It gives up after stallTimeout without progress, and
// after flushTimeout in any case.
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
