package client

import (
	"context"
	"math"
	"net"
	"strings"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/internal/lib/socket"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/connectivity"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/status"
)

const (
	// reconnectMin and reconnectMax bound the pause after a failed connection, during which the node fails at once. A node
	// that comes back is found again within reconnectMax, under another address within lookupInterval more.
	reconnectMin = 10 * time.Millisecond
	reconnectMax = 100 * time.Millisecond
	// acceptMin and connectMin are the least that a machine gets to accept a connection, and a node to have it ready: with TLS that takes
	// three round trips. Calls do not wait that long, see Config.ConnectTimeout. An address that leads nowhere any more is given up after
	// acceptMin, so that the name is looked up again.
	acceptMin  = time.Second
	connectMin = 5 * time.Second
	// keepaliveTime is the silence after which a connection with operations on it is tested, keepaliveTimeout how long
	// it then has to answer. 10 s is the least that gRPC allows.
	keepaliveTime    = 10 * time.Second
	keepaliveTimeout = 3 * time.Second
	// unsentBytesMax is how much of an upload may be in the socket ahead of a keep-alive or ping.
	unsentBytesMax = 64 << 10
	// receiveBytesMax bounds a message from a node. A single value may be the larger part of it.
	receiveBytesMax = 64 << 20
	// With windows of a fixed size gRPC does not measure the link, which takes a ping and its answer after nearly every response.
	streamWindowBytes     = 4 << 20
	connectionWindowBytes = 16 << 20
)

// node is one node's address, connection and stream.
type node struct {
	client  *Client
	address string
	conn    *grpc.ClientConn
	traffic traffic

	mu     sync.Mutex
	stream *stream // nil before the first operation and after a failure
	closed bool
}

func newNode(c *Client, address string) (*node, error) {
	n := &node{client: c, address: address}
	target, options := n.route()
	conn, err := grpc.NewClient(target, append(options,
		grpc.WithConnectParams(grpc.ConnectParams{
			Backoff:           backoff.Config{BaseDelay: reconnectMin, Multiplier: 1.6, Jitter: 0.2, MaxDelay: reconnectMax},
			MinConnectTimeout: max(connectMin, c.config.ConnectTimeout),
		}),
		grpc.WithKeepaliveParams(keepalive.ClientParameters{Time: keepaliveTime, Timeout: keepaliveTimeout}),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(receiveBytesMax), grpc.MaxCallSendMsgSize(math.MaxInt32)),
		grpc.WithStaticStreamWindowSize(streamWindowBytes), grpc.WithStaticConnWindowSize(connectionWindowBytes),
		// Whether to send again is decided in one place, and not by what a name server says.
		grpc.WithDisableRetry(),
		grpc.WithDisableServiceConfig(),
	)...)
	if err != nil {
		return nil, err
	}
	n.conn = conn
	return n, nil
}

// route is how gRPC gets to an address: by a name that is looked up here, unless it is a target of gRPC's own.
func (n *node) route() (target string, options []grpc.DialOption) {
	c, address := &n.client.config, n.address
	options = SecurityOptions(c.TLS, c.Token)
	if strings.Contains(address, ":/") {
		return address, options
	}
	dialer := net.Dialer{Timeout: max(acceptMin, c.ConnectTimeout)}
	return lookupScheme + ":///" + address, append(options, grpc.WithResolvers(lookups{c.lookup}),
		grpc.WithContextDialer(func(ctx context.Context, address string) (net.Conn, error) {
			conn, err := socket.Dial(ctx, &dialer, address, keepaliveTimeout)
			if err != nil {
				return nil, err
			}
			socket.LimitUnsent(conn, unsentBytesMax)
			return &observedConn{Conn: conn, node: n}, nil
		}))
}

// connected waits for the connection, for Config.ConnectTimeout at most; gRPC continues with it after that. Nil also stands for one that could
// not be made: the next call on it says why.
func (n *node) connected(ctx context.Context) error {
	state := n.conn.GetState()
	if state == connectivity.Ready {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, n.client.config.ConnectTimeout)
	defer cancel()
	for ; state == connectivity.Idle || state == connectivity.Connecting; state = n.conn.GetState() {
		n.conn.Connect() // does nothing while it connects
		if !n.conn.WaitForStateChange(ctx, state) {
			return status.Errorf(codes.Unavailable, "no connection to %s within %v", n.address, n.client.config.ConnectTimeout)
		}
	}
	return nil
}

// submit puts a call's operation on the node's stream. When it cannot, it returns the answer: nothing was sent.
func (n *node) submit(one *call, o *operation) (policy.Answer, bool) {
	for range 2 { // the stream may break between being taken and being used
		s := n.current()
		if s == nil {
			return policy.UnsentAnswer(), false
		}
		switch s.submit(one, o) {
		case submitted:
			return policy.Answer{}, true
		case queueFull:
			return policy.Answer{Outcome: policy.Refused, Reason: policy.ReasonOverloaded}, false
		}
	}
	return policy.UnsentAnswer(), false
}

// current is the node's stream, a new one if need be; nil when the client is closed.
func (n *node) current() *stream {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.closed {
		return nil
	}
	if n.stream == nil {
		n.stream = newStream(n)
	}
	return n.stream
}

// drop forgets a stream that failed.
func (n *node) drop(s *stream) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.stream == s {
		n.stream = nil
	}
}

// end ends the stream for good. What is pending on it fails.
func (n *node) end() {
	n.mu.Lock()
	s := n.stream
	n.closed, n.stream = true, nil
	n.mu.Unlock()
	if s != nil {
		s.cancel()
	}
}

func (n *node) close() error { return n.conn.Close() }
