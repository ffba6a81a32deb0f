package transport

import (
	"context"
	"fmt"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	grpcpeer "google.golang.org/grpc/peer"
)

// inboundConn is an accepted connection that bounds the memory of partly received messages. gRPC
// can't do that, since it buffers an entire message before delivering it. Until the handshake has
// verified the peer, the connection may send unverifiedBytesMax in total. After that it may have
// receivingBytesMax buffered, and all connections together receivingTotalMax.
type inboundConn struct {
	net.Conn
	t *Transport

	verified atomic.Bool // the handshake has verified the peer
	// arrivedBytes counts all bytes of messages, and storing is set while the handler works on a
	// snapshot instead of waiting for its next chunk. They show progress; see progress.go.
	arrivedBytes atomic.Int64
	storing      atomic.Bool

	mu            sync.Mutex
	bufferedBytes int64 // bytes of undelivered messages; also counted in t.bufferedBytes
	closed        bool  // no more bytes are counted

	// Only the reading goroutine uses the following fields.
	unread          []byte // the preface, which dispatch has read and gRPC has not
	unverifiedBytes int    // bytes read before the peer was verified
	data            dataCounter
}

// Read is called by gRPC. It counts the bytes and fails if they exceed a limit, which makes gRPC
// close the connection.
func (c *inboundConn) Read(b []byte) (n int, err error) {
	if len(c.unread) > 0 {
		n = copy(b, c.unread)
		c.unread = c.unread[n:]
	} else {
		n, err = c.Conn.Read(b)
	}
	data := c.data.count(b[:n])
	c.arrivedBytes.Add(int64(data))
	if err := c.admit(n, data); err != nil {
		return 0, err
	}
	return n, err
}

// admit counts newly received bytes against the connection's limits, and returns an error if one is
// exceeded. The argument bytes is their total number, and data is how many of them belong to
// messages instead of framing.
func (c *inboundConn) admit(bytes, data int) error {
	if !c.verified.Load() {
		if c.unverifiedBytes += bytes; c.unverifiedBytes > unverifiedBytesMax {
			return c.limitError("it sent more than %d bytes before it was known", unverifiedBytesMax)
		}
	}
	switch {
	case data == 0:
	case c.addBuffered(int64(data)) > receivingBytesMax:
		return c.limitError("it holds more than %d bytes of unfinished messages", receivingBytesMax)
	case !c.awaitBudget():
		return c.limitError("all peers hold more than %d bytes of unfinished messages", receivingTotalMax)
	}
	return nil
}

// awaitBudget applies backpressure: it waits while all connections together buffer more than
// receivingTotalMax, and returns false on a timeout. A connection that buffers little never waits,
// so heartbeats continue.
func (c *inboundConn) awaitBudget() bool {
	for deadline := time.Now().Add(handshakeTimeout); c.t.bufferedBytes.Load() > receivingTotalMax &&
		c.addBuffered(0) > packetBytesTarget; {
		if time.Now().After(deadline) || c.t.ctx.Err() != nil {
			return false
		}
		time.Sleep(backoffMin)
	}
	return true
}

// limitError returns the error for an exceeded limit, and logs it at a limited rate. bound is the
// limit in bytes, which fills the one %d in format.
func (c *inboundConn) limitError(format string, bound int) error {
	err := fmt.Errorf("transport: "+format, bound)
	if _, ok := c.t.badConnLogLimiter.Admit(time.Now(), ""); ok {
		c.t.log.Warn("closed a connection at the peers' address", "address", c.RemoteAddr().String(),
			"error", err.Error())
	}
	return err
}

// addBuffered adds n to the buffered bytes and returns their total. n is negative for delivered
// messages.
func (c *inboundConn) addBuffered(n int64) int64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.closed {
		c.bufferedBytes += n
		c.t.bufferedBytes.Add(n)
	}
	return c.bufferedBytes
}

// releaseBuffered resets this connection's count of buffered bytes to 0, and subtracts them from
// the transport's total. If closed is set, the connection is closing, and no later bytes are
// counted.
func (c *inboundConn) releaseBuffered(closed bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.t.bufferedBytes.Add(-c.bufferedBytes)
	c.bufferedBytes, c.closed = 0, c.closed || closed
}

// Close closes the connection and releases its buffered bytes. It may be called more than once.
func (c *inboundConn) Close() error {
	c.releaseBuffered(true)
	return c.Conn.Close()
}

// dataCounter parses the frame headers of an HTTP/2 connection to count the payload of DATA frames,
// which carry the gRPC messages.
type dataCounter struct {
	preface int // bytes of the client preface read so far
	header  [9]byte
	have    int // bytes of header read so far
	rest    int // unread bytes of the current frame's payload
}

const clientPrefaceBytes = 24

// count consumes the connection's next bytes and returns how many of them are payload of DATA
// frames.
func (d *dataCounter) count(b []byte) (data int) {
	n := min(clientPrefaceBytes-d.preface, len(b))
	d.preface += n
	for b = b[n:]; len(b) > 0; b = b[n:] {
		if d.rest > 0 {
			n = min(d.rest, len(b))
			d.rest -= n
			if d.header[3] == 0 { // frame type 0 is DATA
				data += n
			}
			continue
		}
		n = copy(d.header[d.have:], b)
		if d.have += n; d.have == len(d.header) {
			d.have, d.rest = 0, int(d.header[0])<<16|int(d.header[1])<<8|int(d.header[2])
		}
	}
	return data
}

// inboundInfo attaches the connection to gRPC's AuthInfo, so that a stream's handler can find it.
type inboundInfo struct {
	credentials.AuthInfo
	conn *inboundConn
}

func inboundOf(ctx context.Context) inboundInfo {
	p, _ := grpcpeer.FromContext(ctx)
	return p.AuthInfo.(inboundInfo)
}

// meteredStream is a gRPC stream that subtracts each delivered message from its connection's
// buffered bytes.
type meteredStream struct {
	grpc.ServerStream
	conn *inboundConn

	sendMu    sync.Mutex
	helloSent bool // the handshake's packet was sent; no other packet may precede it
}

// messageHeaderBytes is the size of gRPC's prefix before each message.
const messageHeaderBytes = 5

func (s *meteredStream) RecvMsg(m any) error {
	err := s.ServerStream.RecvMsg(m)
	if err == nil {
		s.conn.addBuffered(-int64(messageHeaderBytes + len(m.(*packet).frames)))
	}
	return err
}

func (s *meteredStream) SendMsg(m any) error {
	s.sendMu.Lock()
	defer s.sendMu.Unlock()
	s.helloSent = true
	return s.ServerStream.SendMsg(m)
}

// reportProgress sends empty packets while a message is arriving, until the stream ends. Otherwise,
// on a slow link, the dialler would hear nothing and send a keepalive ping, which queues after that
// message. When the ping timed out, the dialler would reconnect and begin the message again.
func (s *meteredStream) reportProgress() {
	ticker := time.NewTicker(progressInterval)
	defer ticker.Stop()
	for {
		select {
		case <-s.Context().Done():
			return
		case <-ticker.C:
		}
		s.sendMu.Lock()
		if s.helloSent && s.conn.addBuffered(0) > 0 {
			_ = s.ServerStream.SendMsg(&packet{}) // a failure ends the stream
		}
		s.sendMu.Unlock()
	}
}
