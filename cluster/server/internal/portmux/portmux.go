// Package portmux divides the connections of etcd's port between a gRPC server and an HTTP server.
//
// It decides once for each connection, and then only passes bytes on. So gRPC keeps its own server,
// which is much faster than grpc.Server.ServeHTTP. It also ends TLS, since the decision needs the
// plain text:
//
//   - A connection that does not begin with the preface of HTTP/2 is HTTP/1.1.
//   - HTTP/2 is gRPC, unless the client's TLS handshake has offered HTTP/1.1 as well. curl,
//     Prometheus and browsers do that, but so do proxies that carry gRPC. Then the content type of
//     the first request decides (first_request.go).
package portmux

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/net/http2"
)

// Mux accepts connections, and passes each to one of its two listeners.
type Mux struct {
	GRPC, HTTP *Listener // their connections are of type *Conn

	listener net.Listener
	config   *tls.Config // nil without TLS
	timeout  time.Duration
	ctx      context.Context // ends at Close
	cancel   context.CancelFunc
}

// New returns a Mux that owns l. config may be nil. A client has the duration timeout for its
// handshake and first bytes.
func New(l net.Listener, config *tls.Config, timeout time.Duration) *Mux {
	m := &Mux{GRPC: newListener(l.Addr()), HTTP: newListener(l.Addr()), listener: l, timeout: timeout}
	m.ctx, m.cancel = context.WithCancel(context.Background())
	if config != nil {
		m.config = withALPN(config)
	}
	return m
}

// Conn is a client's connection, above TLS. Reading begins at the client's first byte.
type Conn struct {
	net.Conn
	TLS *tls.ConnectionState // nil without TLS

	accepted    net.Conn
	in          io.Reader
	offersHTTP1 bool
}

func (c *Conn) Read(p []byte) (int, error) { return c.in.Read(p) }

// NetConn returns the connection that the Mux accepted.
func (c *Conn) NetConn() net.Conn { return c.accepted }

// CloseWrite lets net/http end its side first when it refuses a request that is still arriving.
func (c *Conn) CloseWrite() error {
	if half, ok := c.Conn.(interface{ CloseWrite() error }); ok {
		return half.CloseWrite()
	}
	return errors.ErrUnsupported
}

type connKey struct{}

// withALPN returns a configuration that offers both versions of HTTP, and notes the client's offer
// in the *Conn of the handshake's context.
func withALPN(config *tls.Config) *tls.Config {
	out := config.Clone()
	out.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		hello.Context().Value(connKey{}).(*Conn).offersHTTP1 = slices.Contains(hello.SupportedProtos, "http/1.1")
		chosen := config
		if config.GetConfigForClient != nil {
			if c, err := config.GetConfigForClient(hello); err != nil {
				return nil, err
			} else if c != nil {
				chosen = c
			}
		}
		chosen = chosen.Clone()
		chosen.NextProtos = []string{http2.NextProtoTLS, "http/1.1"}
		return chosen, nil
	}
	return out
}

// acceptRetryDelay is the pause after a temporary error, such as a lack of file descriptors.
const acceptRetryDelay = 50 * time.Millisecond

// Serve accepts connections until Close, or until the listener fails.
func (m *Mux) Serve() error {
	var routing sync.WaitGroup
	defer routing.Wait()
	defer m.Close()
	for {
		accepted, err := m.listener.Accept()
		var failure interface{ Temporary() bool }
		switch {
		case err == nil:
			routing.Go(func() { m.route(accepted) })
		case m.ctx.Err() != nil:
			return nil
		case errors.As(err, &failure) && failure.Temporary():
			time.Sleep(acceptRetryDelay)
		default:
			return err
		}
	}
}

// Close closes the listener, and the connections whose protocol is not known yet. The servers close
// m.GRPC and m.HTTP.
func (m *Mux) Close() {
	m.cancel()
	m.listener.Close()
}

func (m *Mux) route(accepted net.Conn) {
	keep := context.AfterFunc(m.ctx, func() { accepted.Close() })
	c := &Conn{Conn: accepted, accepted: accepted}
	accepted.SetReadDeadline(time.Now().Add(m.timeout))
	to, err := m.identify(c)
	accepted.SetReadDeadline(time.Time{})
	if !keep() || err != nil || !to.offer(c) {
		accepted.Close()
	}
}

// plainHTTPResponse is sent to a client that speaks no TLS where TLS is required.
const plainHTTPResponse = "HTTP/1.0 400 Bad Request\r\n\r\nThis port uses TLS: use https://\n"

// identify completes c, and returns the listener for its protocol.
func (m *Mux) identify(c *Conn) (*Listener, error) {
	if m.config != nil {
		secured := tls.Server(c.accepted, m.config)
		if err := secured.HandshakeContext(context.WithValue(context.Background(), connKey{}, c)); err != nil {
			if e, ok := errors.AsType[tls.RecordHeaderError](err); ok && e.Conn != nil {
				io.WriteString(e.Conn, plainHTTPResponse)
			}
			return nil, err
		}
		state := secured.ConnectionState()
		c.Conn, c.TLS = secured, &state
	}
	c.in = c.Conn
	if c.TLS != nil && c.TLS.NegotiatedProtocol == http2.NextProtoTLS {
		if !c.offersHTTP1 {
			return m.GRPC, nil
		}
		return m.identifyByFirstRequest(c)
	}
	method := make([]byte, len("PRI")) // no method of HTTP/1.1 begins like the preface
	if _, err := io.ReadFull(c.Conn, method); err != nil {
		return nil, err
	}
	if c.in = io.MultiReader(bytes.NewReader(method), c.Conn); string(method) == "PRI" {
		return m.GRPC, nil
	}
	return m.HTTP, nil
}

// backlogMax bounds the connections that wait for a server's Accept, as the kernel does for a
// socket. Further ones are closed.
const backlogMax = 4096

// Listener is the net.Listener of one protocol.
type Listener struct {
	address  net.Addr
	isServed atomic.Bool // Accept has been called

	mu      sync.Mutex
	closed  bool
	backlog chan *Conn
}

func newListener(address net.Addr) *Listener {
	return &Listener{address: address, backlog: make(chan *Conn, backlogMax)}
}

// offer adds a connection to the backlog, unless that is full or closed.
func (l *Listener) offer(c *Conn) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.closed || len(l.backlog) == backlogMax {
		return false
	}
	l.backlog <- c
	return true
}

// Accept implements net.Listener.
func (l *Listener) Accept() (net.Conn, error) {
	l.isServed.Store(true)
	if c, ok := <-l.backlog; ok {
		return c, nil
	}
	return nil, net.ErrClosed
}

// Close also closes the connections that were not accepted.
func (l *Listener) Close() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.closed {
		l.closed = true
		close(l.backlog)
	}
	for c := range l.backlog {
		c.accepted.Close()
	}
	return nil
}

// Addr implements net.Listener.
func (l *Listener) Addr() net.Addr { return l.address }
