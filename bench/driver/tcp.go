package driver

import (
	"bufio"
	"context"
	"encoding/binary"
	"errors"
	"io"
	"net"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/workload"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

const (
	// tcpBufferBytes is the size of the read buffer.
	tcpBufferBytes = 64 << 10
	// windowBytes limits the bytes in flight, in addition to the largest frame. Without a limit the
	// client fills the receiver's TCP window, and then occasionally stalls on a kernel timer while
	// the server has nothing to read.
	windowBytes = 512 << 10
)

// tcpClient measures a raw TCP echo server. It sends each operation as a frame (a 4-byte length,
// the key, the value) and waits for the echo. Frames that queue up during one write are batched
// into the next. The bytes in flight are limited so that they fit into the connection's TCP
// windows.
type tcpClient struct {
	conn    net.Conn
	timeout time.Duration
	wake    chan struct{} // capacity 1; signals that queue has data

	mu      sync.Mutex
	queue   []byte
	waiting []chan error // one per unanswered frame, in order
	err     error        // set when the connection has failed
	// inFlightBytes counts the bytes that were written and not yet echoed as a complete frame. It
	// is limited to largestFrame + windowBytes.
	inFlightBytes int
	largestFrame  int       // in bytes
	windowOpened  sync.Cond // signaled after an echo or a failure
}

func openTCP(nodes []Address, timeout time.Duration) (Client, error) {
	conn, err := net.DialTimeout("tcp", nodes[0].GRPC, timeout)
	if err != nil {
		return nil, err
	}
	t := &tcpClient{conn: conn, timeout: timeout, wake: make(chan struct{}, 1)}
	t.windowOpened.L = &t.mu
	go t.writeLoop()
	go t.readLoop()
	return t, nil
}

// Close stops both goroutines: readLoop sees the closed connection and wakes writeLoop.
func (t *tcpClient) Close() error { return t.conn.Close() }

var replyChannels = sync.Pool{New: func() any { return make(chan error, 1) }}

// Do sends a frame and waits for its echo.
func (t *tcpClient) Do(ctx context.Context, o *workload.Operation) load.Answer {
	answer := replyChannels.Get().(chan error)
	if err := t.send(o, answer); err != nil {
		return load.Answer{Outcome: history.Refused, Err: err}
	}
	select {
	case err := <-answer:
		replyChannels.Put(answer)
		if err != nil {
			return load.Answer{Outcome: history.Unknown, Err: err}
		}
		return load.Answer{Outcome: history.Done, Found: o.Kind == history.Get}
	case <-ctx.Done():
		return load.Answer{Outcome: history.Unknown, Err: ctx.Err()}
	}
}

func (t *tcpClient) send(o *workload.Operation, answer chan error) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.err != nil {
		return t.err
	}
	t.largestFrame = max(t.largestFrame, lengthBytes+len(o.Key)+len(o.Value))
	t.queue = binary.BigEndian.AppendUint32(t.queue, uint32(len(o.Key)+len(o.Value)))
	t.queue = append(append(t.queue, o.Key...), o.Value...)
	t.waiting = append(t.waiting, answer)
	t.wakeWriter()
	return nil
}

func (t *tcpClient) wakeWriter() {
	select {
	case t.wake <- struct{}{}:
	default:
	}
}

func (t *tcpClient) writeLoop() {
	var buffer []byte
	for range t.wake {
		t.mu.Lock()
		buffer, t.queue = t.queue, buffer[:0]
		failed := t.err != nil
		t.mu.Unlock()
		for left := buffer; len(left) > 0 && !failed; {
			n := t.reserveWindow(len(left))
			// The error is ignored: if the connection is closed, the write below fails too.
			_ = t.conn.SetWriteDeadline(time.Now().Add(t.timeout))
			_, err := t.conn.Write(left[:n])
			left, failed = left[n:], err != nil
		}
		if failed {
			t.conn.Close() // readLoop then fails the waiting operations
			return
		}
	}
}

// reserveWindow waits until the limit on bytes in flight allows at least one of the wanted bytes to
// be written. It returns how many may be written, and counts those as in flight.
func (t *tcpClient) reserveWindow(wanted int) int {
	t.mu.Lock()
	defer t.mu.Unlock()
	for t.err == nil && t.inFlightBytes >= t.largestFrame+windowBytes {
		t.windowOpened.Wait()
	}
	// Allow at least one byte, so that the write reports the error of a failed connection.
	n := min(wanted, max(t.largestFrame+windowBytes-t.inFlightBytes, 1))
	t.inFlightBytes += n
	return n
}

func (t *tcpClient) readLoop() {
	in := bufio.NewReaderSize(t.conn, tcpBufferBytes)
	for {
		n, err := skipFrame(in)
		if err != nil {
			t.fail(err)
			return
		}
		t.mu.Lock()
		if len(t.waiting) == 0 {
			t.mu.Unlock()
			t.fail(errors.New("an unexpected response"))
			return
		}
		answer := t.waiting[0]
		t.waiting = t.waiting[1:]
		t.inFlightBytes -= n
		t.windowOpened.Signal()
		t.mu.Unlock()
		answer <- nil
	}
}

// lengthBytes is the size of a frame's length prefix.
const lengthBytes = 4

// skipFrame discards one frame and returns its size, including the length prefix.
func skipFrame(in *bufio.Reader) (int, error) {
	var length [lengthBytes]byte
	if _, err := io.ReadFull(in, length[:]); err != nil {
		return 0, err
	}
	n, err := in.Discard(int(binary.BigEndian.Uint32(length[:])))
	return lengthBytes + n, err
}

func (t *tcpClient) fail(err error) {
	t.conn.Close()
	t.mu.Lock()
	defer t.mu.Unlock()
	t.err = err
	for _, answer := range t.waiting {
		answer <- err
	}
	t.waiting = nil
	t.windowOpened.Signal()
	t.wakeWriter()
}
