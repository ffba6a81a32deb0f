package transport

import (
	"bufio"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"time"
)

// stream carries packets both ways: a stream of gRPC, or a directStream. One goroutine at a time may send, and one may receive.
type stream interface {
	Context() context.Context
	SendMsg(packet any) error
	RecvMsg(packet any) error
}

// A packet on a direct stream; one without frames only shows that its sender is there:
//
//	+--------------+--------+
//	| length 4, LE | frames |
//	+--------------+--------+
const packetHeaderBytes = 4

// directStream carries packets on a TCP or TLS connection with nothing in between. gRPC hands each message to a goroutine of its own on both sides, and
// these wake-ups cost more than everything else that a follower does with a small append.
type directStream struct {
	ctx    context.Context
	cancel context.CancelCauseFunc
	socket *backlogConn
	conn   net.Conn // socket, or TLS over it

	in       *bufio.Reader
	bytesMax int      // of a received packet
	account  *inbound // of what has arrived of a packet; nil at the side that dialled

	writing sync.Mutex // never held while waiting
	out     []byte

	sent, heard atomic.Bool // since keepAlive last looked
	closed      chan struct{}
}

// newDirectStream owns the connection, which it closes when ctx ends. account is nil at the side that dialled.
func newDirectStream(ctx context.Context, socket *backlogConn, conn net.Conn, account *inbound) *directStream {
	s := &directStream{socket: socket, conn: conn, account: account, bytesMax: repliesBytesMax, closed: make(chan struct{})}
	if account != nil {
		s.bytesMax = FrameBytesMax
	}
	s.ctx, s.cancel = context.WithCancelCause(ctx)
	s.in = bufio.NewReaderSize(s, directBufferBytes)
	socket.enabled.Store(true)
	go s.keepAlive()
	return s
}

func (s *directStream) Context() context.Context { return s.ctx }

// Close ends all calls that wait.
func (s *directStream) Close() error {
	s.cancel(nil)
	<-s.closed
	return nil
}

// fail ends the stream, and returns the first reason for that.
func (s *directStream) fail(err error) error {
	if err == nil {
		return nil
	}
	s.cancel(err)
	return context.Cause(s.ctx)
}

// SendMsg returns when the socket has taken the packet.
func (s *directStream) SendMsg(m any) error {
	if err := s.post(m.(*packet).frames); err != nil {
		return err
	}
	return s.fail(s.socket.await())
}

// post sends a packet without waiting.
func (s *directStream) post(frames []byte) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	s.sent.Store(true)
	copied := min(len(frames), directBufferBytes-packetHeaderBytes) // a small packet takes one write, and a large one is not copied
	s.out = append(binary.LittleEndian.AppendUint32(s.out[:0], uint32(len(frames))), frames[:copied]...)
	_, err := s.conn.Write(s.out)
	if err == nil && copied < len(frames) {
		_, err = s.conn.Write(frames[copied:])
	}
	return s.fail(err)
}

// Read fills s.in.
func (s *directStream) Read(b []byte) (int, error) {
	n, err := s.conn.Read(b)
	s.heard.Store(true)
	return n, err
}

// RecvMsg receives the next packet into memory of its own.
func (s *directStream) RecvMsg(m any) (err error) {
	p := m.(*packet)
	for p.frames = nil; len(p.frames) == 0 && err == nil; {
		p.frames, err = readPacket(s.in, s.bytesMax, s.account)
	}
	return s.fail(err)
}

// readPacket checks the length of a packet before it takes memory for it. account may be nil.
func readPacket(in *bufio.Reader, bytesMax int, account *inbound) ([]byte, error) {
	header, err := in.Peek(packetHeaderBytes)
	if err != nil {
		return nil, err
	}
	n := int64(binary.LittleEndian.Uint32(header))
	if n > int64(bytesMax) {
		if account != nil {
			return nil, account.refuse("it announced a packet of more than %d bytes", bytesMax)
		}
		return nil, &ProtocolError{Text: fmt.Sprintf("a packet of %d bytes; at most %d are accepted", n, bytesMax)}
	}
	if account != nil {
		defer account.drop(false)
		if err := account.admit(packetHeaderBytes+int(n), int(n)); err != nil {
			return nil, err
		}
	}
	_, _ = in.Discard(packetHeaderBytes) // they are buffered
	frames := make([]byte, n)
	_, err = io.ReadFull(in, frames)
	return frames, err
}

var errSilent = errors.New("transport: nothing arrives from the peer any more")

// keepAlive ends a stream on which nothing arrives, and sees to it that something does at the other side. Neither side waits for an answer, which on a
// slow link would queue after megabytes. It counts intervals instead of reading a clock, so that a pause of this process is not held against the peer.
func (s *directStream) keepAlive() {
	defer close(s.closed)
	defer s.socket.Close()
	ticker := time.NewTicker(directKeepalive)
	defer ticker.Stop()
	for silent := 0; silent < directSilentMax; {
		select {
		case <-s.ctx.Done():
			return
		case <-ticker.C:
		}
		if !s.sent.Swap(false) && s.socket.idle() {
			_ = s.post(nil) // a failure ends ctx
		}
		if silent++; s.heard.Swap(false) {
			silent = 0
		}
	}
	s.cancel(errSilent)
}
