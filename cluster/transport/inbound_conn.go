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

// inbound is a connection that someone dialled. gRPC takes a whole message before anybody sees it, so what a connection holds of messages
// that are not complete is bounded here: to strangerBytesMax of anything until its node is known and checked, and after that to
// receivingBytesMax, and receivingTotalMax with all others.
type inbound struct {
	net.Conn
	t *Transport

	judged atomic.Bool // it is a node of this cluster

	mu     sync.Mutex
	held   int64 // bytes of messages that were not taken yet; they are counted in t.receiving, too
	closed bool  // nothing is held or counted any more

	// Of the goroutine that reads.
	unread  []byte // the preface, which gRPC has not seen
	strange int    // bytes read before it was checked
	data    dataCounter
}

// Read is gRPC's. It counts, and fails at the bounds: gRPC then closes the connection.
func (c *inbound) Read(b []byte) (n int, err error) {
	if len(c.unread) > 0 {
		n = copy(b, c.unread)
		c.unread = c.unread[n:]
	} else {
		n, err = c.Conn.Read(b)
	}
	if err := c.admit(n, c.data.count(b[:n])); err != nil {
		return 0, err
	}
	return n, err
}

// admit counts bytes of the connection, of which data belong to messages, or refuses them.
func (c *inbound) admit(bytes, data int) error {
	if !c.judged.Load() {
		if c.strange += bytes; c.strange > strangerBytesMax {
			return c.refuse("it sent more than %d bytes before it was known", strangerBytesMax)
		}
	}
	switch {
	case data == 0:
	case c.hold(int64(data)) > receivingBytesMax:
		return c.refuse("it holds more than %d bytes of unfinished messages", receivingBytesMax)
	case !c.room():
		return c.refuse("all peers hold more than %d bytes of unfinished messages", receivingTotalMax)
	}
	return nil
}

// room waits for a while when all connections together hold too much. One that holds little is never the one to wait: heartbeats continue.
func (c *inbound) room() bool {
	for deadline := time.Now().Add(handshakeTimeout); c.t.receiving.Load() > receivingTotalMax && c.hold(0) > flushBytes; {
		if time.Now().After(deadline) || c.t.ctx.Err() != nil {
			return false
		}
		time.Sleep(backoffMin)
	}
	return true
}

func (c *inbound) refuse(format string, bound int) error {
	err := fmt.Errorf("transport: "+format, bound)
	if _, ok := c.t.strangers.Admit(time.Now(), ""); ok {
		c.t.log.Warn("closed a connection at the peers' address", "address", c.RemoteAddr().String(), "error", err.Error())
	}
	return err
}

// hold counts bytes that came, or that were taken if n is negative, and returns how many are held.
func (c *inbound) hold(n int64) int64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.closed {
		c.held += n
		c.t.receiving.Add(n)
	}
	return c.held
}

// drop notes that nothing is held any more.
func (c *inbound) drop(closed bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.t.receiving.Add(-c.held)
	c.held, c.closed = 0, c.closed || closed
}

// Close may be called more than once.
func (c *inbound) Close() error {
	c.drop(true)
	return c.Conn.Close()
}

// dataCounter finds the DATA frames in the bytes of an HTTP/2 connection, which carry the messages.
type dataCounter struct {
	preface int // bytes of the client's preface that were read
	header  [9]byte
	have    int // bytes of the header
	rest    int // of the frame's payload
}

const clientPrefaceBytes = 24

// count returns how many of the next bytes are payload of DATA frames.
func (d *dataCounter) count(b []byte) (data int) {
	n := min(clientPrefaceBytes-d.preface, len(b))
	d.preface += n
	for b = b[n:]; len(b) > 0; b = b[n:] {
		if d.rest > 0 {
			n = min(d.rest, len(b))
			d.rest -= n
			if d.header[3] == 0 { // the frame's type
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

// inboundInfo leads from a stream to its connection.
type inboundInfo struct {
	credentials.AuthInfo
	conn *inbound
}

func inboundOf(ctx context.Context) inboundInfo {
	p, _ := grpcpeer.FromContext(ctx)
	return p.AuthInfo.(inboundInfo)
}

// takingStream notes which messages were taken.
type takingStream struct {
	grpc.ServerStream
	conn *inbound

	sending sync.Mutex
	greeted bool // the first packet was sent, which must be that of the handshake
}

// messageHeaderBytes precede each gRPC message.
const messageHeaderBytes = 5

func (s *takingStream) RecvMsg(m any) error {
	err := s.ServerStream.RecvMsg(m)
	if err == nil {
		s.conn.hold(-int64(messageHeaderBytes + len(m.(*packet).frames)))
	}
	return err
}

func (s *takingStream) SendMsg(m any) error {
	s.sending.Lock()
	defer s.sending.Unlock()
	s.greeted = true
	return s.ServerStream.SendMsg(m)
}

// reportProgress sends empty packets while a message is arriving, until the stream ends. Otherwise
// the dialler hears nothing on a slow link and sends a ping, which queues behind that message. It
// would then give the connection up, and begin the message again.
func (s *takingStream) reportProgress() {
	ticker := time.NewTicker(progressInterval)
	defer ticker.Stop()
	for {
		select {
		case <-s.Context().Done():
			return
		case <-ticker.C:
		}
		s.sending.Lock()
		if s.greeted && s.conn.hold(0) > 0 {
			_ = s.ServerStream.SendMsg(&packet{}) // a failure ends the stream
		}
		s.sending.Unlock()
	}
}
