package simnet

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"io"
	"math/rand/v2"
	"net"
	"net/netip"
	"os"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/chaos/network"
	"github.com/lockstepdb/lockstep/sim/nodes/internal/simrt"
)

const (
	segmentBytesMax = 64 << 10
	// narrowSegmentBytes is the size of a segment if the bandwidth is limited.
	narrowSegmentBytes = 4 << 10
	// keepalive is the idle time after which Go's sockets probe the other end.
	keepalive = 15 * time.Second
)

// never is the time at which a segment arrives if its link drops it.
var never = time.Date(2100, 1, 1, 0, 0, 0, 0, time.UTC)

// ErrGap is what a client reads if its server has continued a stream without the bytes that a
// timeout had left unsent. A real client would notice that only by chance.
var ErrGap = errors.New("the server has skipped bytes of the stream")

// segment is a piece of a stream, or its end if err is set.
type segment struct {
	sent, due time.Time // sent is in the future for the reset that a keepalive probe will cause
	data      []byte
	err       error
}

// conn is one end of a connection. Network.mu guards all fields except the mutexes.
type conn struct {
	n        *Network
	process  simrt.Process
	machine  *Machine
	port     uint16
	peer     *conn
	accepted bool

	blocked     bool      // see Network.Block
	sentLargeAt time.Time // when this end last sent a segment of at least LargeBytes

	incoming  []segment // their times of arrival never decrease
	buffered  int       // the bytes of incoming
	filledAt  time.Time // when they last filled the buffer
	busyUntil time.Time // when a limited bandwidth has carried the last of them

	segmentsLeft int // that this end may send until the connection is reset; 0 for no limit
	// unsent is the beginning of what a server's last write left because of its deadline.
	unsent []byte

	closed, wroteEnd bool
	failure          error // the result of every read and write, once it is set
	userTimeout      time.Duration
	reader, writer   waiter
	reading, writing sync.Mutex // admit one call at a time to each waiter
}

// waiter is the state of a blocking Read or Write.
type waiter struct {
	deadline time.Time
	waiting  bool
	until    time.Time // of the current wait
	timer    *time.Timer
}

func (n *Network) newConn(p simrt.Process, port uint16) *conn {
	c := &conn{n: n, process: p, machine: n.machines[p], port: port}
	c.drawLifetime()
	n.conns = append(n.conns, c)
	return c
}

func (c *conn) drawLifetime() {
	if c.segmentsLeft = 0; c.n.breaking && rand.N(4) == 0 {
		c.segmentsLeft = 1 + rand.N(1<<(2+rand.N(7)))
	}
}

// wait releases the network's lock until the deadline, the time until, or a call of wakeAt.
func (w *waiter) wait(n *Network, until time.Time) {
	if w.waiting, w.until = true, until; !w.deadline.IsZero() && w.deadline.Before(until) {
		w.until = w.deadline
	}
	if w.timer == nil {
		w.timer = time.NewTimer(time.Until(w.until))
	} else {
		w.timer.Reset(time.Until(w.until))
	}
	n.mu.Unlock()
	<-w.timer.C
	n.mu.Lock()
	w.waiting = false
}

// wakeAt ends the current wait no later than at t. Moving the timer, instead of waking the
// goroutine to let it wait again, saves a switch for each segment.
func (w *waiter) wakeAt(t time.Time) {
	if w.waiting && t.Before(w.until) && !isPast(w.until) {
		w.until = t
		w.timer.Reset(time.Until(t))
	}
}

func isPast(t time.Time) bool { return !t.IsZero() && !t.After(time.Now()) }

func (c *conn) wake() {
	c.reader.wakeAt(time.Now())
	c.writer.wakeAt(time.Now())
}

// link returns the link over which c sends.
func (c *conn) link() network.Link {
	return network.Link{From: c.machine.Node, To: c.peer.machine.Node}
}

// condition returns that of the link over which c sends.
func (c *conn) condition() network.Condition {
	return network.Either(c.n.weather[c.link()], network.Condition{
		Cut: c.blocked, BytesPerSecond: cmp.Or(c.machine.bytesPerSecond, c.peer.machine.bytesPerSecond),
	})
}

// schedule sets the time of arrival of c.incoming[i].
func (c *conn) schedule(i int) {
	s, link := &c.incoming[i], c.peer.condition()
	leaves := latest(s.sent, time.Now())
	if link.BytesPerSecond > 0 {
		leaves = latest(leaves, c.busyUntil).Add(time.Duration(len(s.data) * int(time.Second) / link.BytesPerSecond))
		c.busyUntil = leaves
	}
	switch s.due = leaves.Add(latency(link)); {
	case isBlocked(link), link.PacketBytesMax > 0 && len(s.data) > link.PacketBytesMax:
		s.due = never
	case s.err != nil:
		s.due = s.due.Add(link.CloseDelay)
	}
	if i > 0 {
		s.due = latest(s.due, c.incoming[i-1].due)
	}
}

func latest(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// reschedule applies a new condition to the segments that have not arrived at c.
func (c *conn) reschedule() {
	c.busyUntil = time.Time{}
	for i := range c.incoming {
		if !isPast(c.incoming[i].due) {
			c.schedule(i)
		}
	}
	c.wake()
}

// send queues a segment for the other end.
func (c *conn) send(s segment) {
	to := c.peer
	to.incoming, to.buffered = append(to.incoming, s), to.buffered+len(s.data)
	to.schedule(len(to.incoming) - 1)
	if len(s.data) > 0 && to.buffered == c.n.bufferBytes {
		to.filledAt = time.Now()
	}
	if len(s.data) >= LargeBytes {
		c.sentLargeAt = time.Now()
	}
	due := to.incoming[len(to.incoming)-1].due
	var head [10]byte
	binary.BigEndian.PutUint64(head[:], uint64(due.UnixNano()))
	binary.BigEndian.PutUint16(head[8:], c.port)
	c.n.wire.Write(head[:])
	c.n.wire.Write(s.data)
	to.reader.wakeAt(due)
	if s.err != nil {
		to.writer.wakeAt(due)
	}
	c.reader.wakeAt(c.timeout())
}

// timeout returns when the connection fails because its bytes stay unacknowledged: the link drops
// them, or the other end's buffer is full and is not read.
func (c *conn) timeout() time.Time {
	switch sent := c.peer.incoming; {
	case c.userTimeout == 0 || len(sent) == 0:
	case c.peer.isStuck():
		return sent[slices.IndexFunc(sent, func(s segment) bool { return s.due == never })].sent.Add(c.userTimeout)
	case c.peer.buffered == c.n.bufferBytes:
		return latest(c.peer.filledAt, sent[0].due).Add(c.userTimeout)
	}
	return never
}

// fail makes every further read and write of c return err.
func (c *conn) fail(err error) {
	c.failure = cmp.Or(c.failure, err)
	c.wake()
}

// dropUndelivered drops what c has sent and has not arrived.
func (c *conn) dropUndelivered() {
	to := c.peer
	for len(to.incoming) > 0 && !isPast(to.incoming[len(to.incoming)-1].due) {
		to.buffered -= len(to.incoming[len(to.incoming)-1].data)
		to.incoming = to.incoming[:len(to.incoming)-1]
	}
}

// forget ends the connection silently. The other end gets a reset once it sends something, at the
// latest a keepalive probe.
func (c *conn) forget() {
	c.dropUndelivered()
	c.send(segment{sent: time.Now().Add(keepalive), err: syscall.ECONNRESET})
}

// isStuck reports whether the stream to c has a segment that can't arrive.
func (c *conn) isStuck() bool {
	return len(c.incoming) > 0 && c.incoming[len(c.incoming)-1].due == never
}

// provokeReset makes the other end, which no longer knows the connection, answer with a reset.
func (c *conn) provokeReset() {
	if link := c.peer.condition(); link.PacketBytesMax > 0 && !isBlocked(link) && c.isStuck() {
		c.peer.dropUndelivered() // a reset is small, and does not wait for the stream
	}
	last := len(c.incoming) - 1
	if last >= 0 && c.incoming[last].sent.After(time.Now()) {
		c.incoming, last = c.incoming[:last], last-1
	}
	if last < 0 || c.incoming[last].err != syscall.ECONNRESET {
		c.peer.send(segment{sent: time.Now(), err: syscall.ECONNRESET})
	}
}

// check returns the error of a Read or Write that has the waiter w.
func (c *conn) check(w *waiter) error {
	if c.failure == nil && isPast(c.timeout()) {
		c.forget()
		c.fail(syscall.ETIMEDOUT)
	}
	switch {
	case c.closed:
		return net.ErrClosed
	case isPast(w.deadline):
		return os.ErrDeadlineExceeded
	}
	return c.failure
}

func (c *conn) Read(b []byte) (int, error) {
	c.reading.Lock()
	defer c.reading.Unlock()
	c.n.mu.Lock()
	defer c.n.mu.Unlock()
	for {
		if err := c.check(&c.reader); err != nil {
			return 0, opError("read", err)
		}
		until := c.timeout()
		switch {
		case len(b) == 0:
			return 0, nil
		case len(c.incoming) == 0:
		case !isPast(c.incoming[0].due):
			if c.incoming[0].due.Before(until) {
				until = c.incoming[0].due
			}
		case c.incoming[0].err == io.EOF:
			return 0, io.EOF
		case c.incoming[0].err != nil:
			return 0, opError("read", c.incoming[0].err)
		default:
			return c.take(b), nil
		}
		c.reader.wait(c.n, until)
	}
}

// take moves bytes that have arrived into b: usually as many as fit, and sometimes fewer.
func (c *conn) take(b []byte) (n int) {
	if rand.N(16) == 0 {
		b = b[:1+rand.N(min(len(b), len(c.incoming[0].data)))]
	}
	for n < len(b) && len(c.incoming) > 0 && c.incoming[0].err == nil && isPast(c.incoming[0].due) {
		s := &c.incoming[0]
		copied := copy(b[n:], s.data)
		if s.data, n = s.data[copied:], n+copied; len(s.data) == 0 {
			c.incoming = slices.Delete(c.incoming, 0, 1)
		}
	}
	// As in a kernel, a blocked writer continues only when a part of the buffer is free.
	if c.buffered -= n; c.buffered <= c.n.bufferBytes*2/3 {
		c.peer.writer.wakeAt(time.Now())
	}
	return n
}

func (c *conn) Write(b []byte) (int, error) { return c.write(b, true) }

// TryWrite writes as much as fits without blocking; see socket.TryWrite.
func (c *conn) TryWrite(b []byte) (int, error) { return c.write(b, false) }

func (c *conn) write(b []byte, block bool) (done int, err error) {
	if block {
		c.writing.Lock()
		defer c.writing.Unlock()
	}
	c.n.mu.Lock()
	defer c.n.mu.Unlock()
	for done < len(b) {
		if err := c.check(&c.writer); err != nil {
			if c.accepted && c.unsent == nil && err == os.ErrDeadlineExceeded {
				c.unsent = slices.Clone(b[done:min(len(b), done+16)])
			}
			return done, opError("write", err)
		}
		if c.peer.closed || c.peer.failure != nil {
			c.provokeReset()
		}
		until, size := c.timeout(), segmentBytesMax
		if last := len(c.incoming) - 1; last >= 0 && c.incoming[last].err == syscall.ECONNRESET {
			until = c.incoming[last].due
		}
		if c.condition().BytesPerSecond > 0 {
			size = narrowSegmentBytes
		}
		switch size = min(size, len(b)-done, c.n.bufferBytes-c.peer.buffered); {
		case c.wroteEnd || isPast(until):
			return done, opError("write", syscall.EPIPE)
		case size > 0 && !bytes.HasPrefix(b[done:], c.unsent):
			c.send(segment{sent: time.Now(), err: ErrGap})
			c.wroteEnd = true
		case size > 0:
			c.unsent = nil
			c.send(segment{sent: time.Now(), data: slices.Clone(b[done : done+size])})
			if done, c.segmentsLeft = done+size, c.segmentsLeft-1; c.segmentsLeft == 0 {
				c.send(segment{sent: time.Now(), err: syscall.ECONNRESET})
				c.fail(syscall.ECONNRESET)
			}
		case !block:
			return done, nil
		default:
			c.writer.wait(c.n, until)
		}
	}
	return done, nil
}

// close ends the stream. Like a kernel, it resets the connection if bytes are unread, and then
// may not deliver the last ones that were written.
func (c *conn) close() {
	if c.closed {
		return
	}
	end := segment{sent: time.Now(), err: io.EOF}
	if c.buffered > 0 {
		end.err = syscall.ECONNRESET
	}
	if c.buffered > 0 && c.failure == nil && rand.N(2) == 0 {
		c.dropUndelivered()
	}
	if c.failure == nil {
		c.send(end)
	}
	c.closed = true
	c.n.conns = slices.DeleteFunc(c.n.conns, func(other *conn) bool { return other == c })
	c.wake()
}

// update calls f under the network's lock, unless c is closed.
func (c *conn) update(f func()) error {
	c.n.mu.Lock()
	defer c.n.mu.Unlock()
	if c.closed {
		return opError("set", net.ErrClosed)
	}
	f()
	return nil
}

func (c *conn) Close() error { return c.update(c.close) }

func (c *conn) CloseWrite() error {
	return c.update(func() {
		if c.wroteEnd = true; c.failure == nil {
			c.send(segment{sent: time.Now(), err: io.EOF})
		}
	})
}

// SetUserTimeout is the socket option TCP_USER_TIMEOUT.
func (c *conn) SetUserTimeout(d time.Duration) error { return c.update(func() { c.userTimeout = d }) }

func (w *waiter) setDeadline(t time.Time) {
	if w.deadline = t; !t.IsZero() {
		w.wakeAt(t)
	}
}

func (c *conn) SetReadDeadline(t time.Time) error {
	return c.update(func() { c.reader.setDeadline(t) })
}
func (c *conn) SetWriteDeadline(t time.Time) error {
	return c.update(func() { c.writer.setDeadline(t) })
}

func (c *conn) SetDeadline(t time.Time) error {
	return cmp.Or(c.SetReadDeadline(t), c.SetWriteDeadline(t))
}

func (c *conn) LocalAddr() net.Addr {
	return net.TCPAddrFromAddrPort(netip.AddrPortFrom(c.machine.IP, c.port))
}

func (c *conn) RemoteAddr() net.Addr { return c.peer.LocalAddr() }
