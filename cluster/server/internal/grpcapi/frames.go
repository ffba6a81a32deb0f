package grpcapi

import (
	"bufio"
	"context"
	"encoding/binary"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"golang.org/x/net/http2"
	"google.golang.org/grpc/credentials"
)

// frames is a gRPC connection that counts what has come for each call, and not been taken by its handler. Nothing in gRPC bounds that: it enlarges a
// stream's window to the size that a message announces, gives the connection's window back as soon as bytes arrive, and shows a call to the server
// only after its message is complete.
//
// gRPC reads frame by frame, with its own buffer turned off. So it handles a frame before it reads on, and when it opens a call, the call's HEADERS are
// the last frame that was read here. Read and open are called from that one goroutine.
type frames struct {
	net.Conn
	s      *Server
	client *admission.Connection
	in     *bufio.Reader
	// busy: the buffer was full once, and becomes a large one when it is empty.
	busy bool

	// Of the frame that is being read.
	header [frameHeaderBytes]byte
	filled int // bytes of header
	left   int // bytes of payload

	opened uint32    // the stream of the last HEADERS
	fresh  *incoming // the last call, while nothing has come after its HEADERS

	line   admission.Line // of its calls' uploads
	out    outgoing
	unsent unsent

	begun      atomic.Int64 // calls
	unfinished atomic.Int64 // those whose handlers receive

	mu     sync.Mutex
	calls  map[uint32]*incoming // by stream: those that did not come at once, until their handlers have finished
	closed bool
	unused *time.Timer // see closeUnlessUsed
	last   int64       // begun, when that was called
}

const (
	frameHeaderBytes     = 9
	frameBytesMax        = 16 << 10 // gRPC's own bound on a frame's payload
	frameBufferBytesIdle = 4 << 10
)

// ServerHandshake makes the handshake of the addresses' TLS, if there is any.
func (a accounted) ServerHandshake(raw net.Conn) (net.Conn, credentials.AuthInfo, error) {
	conn, info, err := a.TransportCredentials.ServerHandshake(raw)
	if err != nil {
		return nil, nil, err
	}
	f := &frames{Conn: conn, s: a.s, client: raw.(*admission.Connection), in: bufio.NewReaderSize(conn, frameBufferBytesIdle), left: len(http2.ClientPreface), calls: map[uint32]*incoming{}}
	return f, accountedInfo{info, f}, nil
}

// accounted are transport credentials that make every connection a frames.
type accounted struct {
	credentials.TransportCredentials
	s *Server
}

func (a accounted) Clone() credentials.TransportCredentials {
	return accounted{a.TransportCredentials.Clone(), a.s}
}

// accountedInfo is where a call finds its connection.
type accountedInfo struct {
	credentials.AuthInfo
	frames *frames
}

// Read never returns more than the rest of a frame's header or payload.
func (f *frames) Read(p []byte) (int, error) {
	if f.busy && f.in.Buffered() == 0 {
		f.busy, f.in = false, bufio.NewReaderSize(f.Conn, grpcBufferBytes)
	}
	inHeader := f.left == 0
	if inHeader {
		p = p[:min(len(p), frameHeaderBytes-f.filled)]
	} else {
		p = p[:min(len(p), f.left)]
	}
	n, err := f.in.Read(p)
	f.busy = f.busy || f.in.Size() < grpcBufferBytes && n+f.in.Buffered() == f.in.Size()
	if !inHeader {
		if f.left -= n; f.left == 0 && f.kind() == http2.FrameRSTStream && f.stream() <= f.opened {
			f.unsent.reset(f.stream())
		}
		return n, err
	}
	f.filled += copy(f.header[f.filled:], p[:n])
	if f.filled == frameHeaderBytes {
		f.filled = 0
		f.begin()
	}
	return n, err
}

func (f *frames) kind() http2.FrameType { return http2.FrameType(f.header[3]) }
func (f *frames) stream() uint32        { return binary.BigEndian.Uint32(f.header[5:]) &^ (1 << 31) }

// begin takes a frame's header.
func (f *frames) begin() {
	f.left = int(f.header[0])<<16 | int(binary.BigEndian.Uint16(f.header[1:]))
	kind, flags, stream := f.kind(), http2.Flags(f.header[4]), f.stream()
	if c := f.fresh; c != nil {
		f.fresh = nil
		if kind == http2.FrameData && stream == c.stream && flags.Has(http2.FlagDataEndStream) {
			c.complete.Store(f.in.Buffered() >= f.left)
			return // the whole call has come at once, as most do, and needs no account
		}
		if f.follow(c) {
			c.came(0, 0)
		}
	}
	switch kind {
	case http2.FrameHeaders:
		f.opened = stream
	case http2.FrameData:
		f.mu.Lock()
		c := f.calls[stream]
		f.mu.Unlock()
		if c != nil {
			size := min(f.left, frameBytesMax)
			padding := min(f.padding(flags), size)
			c.came(size-padding, padding)
		}
	}
}

// padding is how many bytes of the DATA frame that begins are no part of a message. The first byte
// of a padded one says that. If it can't be read, gRPC's own read fails next.
func (f *frames) padding(flags http2.Flags) int {
	if !flags.Has(http2.FlagDataPadded) || f.left == 0 {
		return 0
	}
	first, err := f.in.Peek(1)
	if err != nil {
		return 0
	}
	return 1 + int(first[0])
}

// open begins the account of a call whose HEADERS were read last.
func (f *frames) open(c *incoming) {
	c.stream, f.fresh = f.opened, c
	f.begun.Add(1)
}

// closeUnlessUsed closes the connection after a time in which nothing else comes or is being answered.
func (f *frames) closeUnlessUsed(after time.Duration) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.last = f.begun.Load()
	switch {
	case f.closed:
	case f.unused == nil:
		f.unused = time.AfterFunc(after, f.closeIfUnused)
	default:
		f.unused.Reset(after)
	}
}

func (f *frames) closeIfUnused() {
	f.mu.Lock()
	unused := f.begun.Load() == f.last && f.unfinished.Load() == 0 && !f.client.IsBusy()
	f.mu.Unlock()
	if unused {
		f.client.Close()
	}
}

// Close may be called more than once.
func (f *frames) Close() error {
	f.mu.Lock()
	f.closed = true
	if f.unused != nil {
		f.unused.Stop() // it would keep the buffers
	}
	f.mu.Unlock()
	f.unsent.close()
	return f.Conn.Close()
}

// follow begins to count what comes for a call, unless that has ended already. gRPC gives some calls to no handler, such as one that is late at once.
func (f *frames) follow(c *incoming) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.finished {
		return false
	}
	c.forgotten = context.AfterFunc(c.Context, func() {
		c.release()
		c.account.Finish(&c.upload)
	})
	f.mu.Lock()
	defer f.mu.Unlock()
	f.calls[c.stream] = c
	return true
}

func (f *frames) forget(c *incoming) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.calls[c.stream] == c {
		delete(f.calls, c.stream)
	}
}
