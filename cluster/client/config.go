package client

import (
	"cmp"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client/endpoint"
	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"google.golang.org/grpc/resolver"
)

// Config of a Client. Only Addresses is required; zero values become the defaults.
type Config struct {
	// Addresses are gRPC addresses of nodes, 1 to 64, each as host:port; the port may be left out if it is 9081. One that works is
	// enough, since the others are learned from it; more of them let the client begin while some nodes are down. The first is tried
	// first. Names are looked up again when a connection breaks.
	Addresses []string
	// Resolve, when set, translates an address that the cluster reports (its nodes' configured gRPC address) into the one to
	// connect to. It must be quick and safe for concurrent use. Use it when the nodes have other names here than among
	// themselves. Addresses are not passed through it.
	Resolve func(address string) string
	// TLS, when set, secures connections. nil: plain text.
	TLS *tls.Config
	// Token, when set, identifies the caller to nodes with an access list. Without TLS, others on the network can read it.
	Token string

	// Timeout bounds a call whose context has no deadline. Default 10 s.
	Timeout time.Duration
	// AttemptTimeout is how long a node may take to answer before another one is tried. Default 2 s. Too short: slow nodes
	// get the same operations again. Too long: a node that hangs is left late. A write without a session waits until
	// its deadline instead, since it cannot be sent again. The time counts from when a large
	// transfer last made progress, and doubles after each silent attempt if the node is alive.
	AttemptTimeout time.Duration
	// ConnectTimeout is how long a call waits for a connection to a node before it tries another one. Default 500 ms. The connection is
	// made all the same, for the next attempt, so that nodes far away are reached as well.
	ConnectTimeout time.Duration
	// BackoffMin and BackoffMax bound the delay before nodes that were all tried are tried again: it is drawn evenly
	// from 0 to BackoffMin, doubled each round, up to BackoffMax. Defaults 10 ms and 250 ms.
	BackoffMin, BackoffMax time.Duration
	// AttemptsMax bounds the attempts of one call; those that open the session count. 0, the default: only the deadline does.
	AttemptsMax int
	// OnRetry, when set, is called for each failed attempt that is followed by another one, also
	// of watches and keep-alives, which otherwise wait silently. In an outage that is many times a
	// second. OnResume is called when a call succeeds after that. Both run on the goroutine of
	// the call: they must be quick and safe for concurrent use.
	OnRetry  func(Retry)
	OnResume func()

	// DisableSessions makes writes go without a session: a write whose answer is lost is unknown, never sent again.
	DisableSessions bool
	// Unary sends each operation as a call of its own instead of through the node's one stream. It is slower.
	Unary bool
	// MaxInFlight is how many operations are under way at once, 1 or more. Default 4,096. Further calls wait for a
	// place within their deadline, WaitingMax of them; default 65,536. Beyond that they are refused.
	MaxInFlight, WaitingMax int
	// RequestBytesMax bounds a key and its value together, before anything is sent. Default 1 MiB + 64 KiB. Raise it with the
	// cluster's bounds. A message larger than the servers accept would break the stream for all operations on it.
	RequestBytesMax int

	lookup    lookupHost    // nil: the machine's; tests have names of their own
	clock     func() int64  // of leases; nil: the machine's
	watchHold time.Duration // 0: watchHoldMax
}

func (c *Config) applyDefaults() {
	c.Timeout = cmp.Or(c.Timeout, 10*time.Second)
	c.AttemptTimeout = cmp.Or(c.AttemptTimeout, 2*time.Second)
	c.ConnectTimeout = cmp.Or(c.ConnectTimeout, 500*time.Millisecond)
	c.BackoffMin = cmp.Or(c.BackoffMin, 10*time.Millisecond)
	c.BackoffMax = cmp.Or(c.BackoffMax, max(250*time.Millisecond, c.BackoffMin))
	c.MaxInFlight = cmp.Or(c.MaxInFlight, 4096)
	c.WaitingMax = cmp.Or(c.WaitingMax, 65536)
	c.RequestBytesMax = cmp.Or(c.RequestBytesMax, 1<<20+64<<10)
	if c.lookup == nil {
		c.lookup = net.DefaultResolver.LookupHost
	}
	if c.watchHold == 0 {
		c.watchHold = watchHoldMax
	}
	if c.clock == nil {
		c.clock = clockWithSuspend()
	}
}

func (c *Config) validate() error {
	if len(c.Addresses) == 0 {
		return errors.New("client: Config.Addresses is empty: give the gRPC address of at least one node, such as 127.0.0.1:9081")
	}
	addresses, secured, err := ReadAddresses(c.Addresses, c.TLS)
	if err != nil {
		return fmt.Errorf("client: Config.Addresses holds %w", err)
	}
	c.Addresses, c.TLS = addresses, secured
	switch {
	case c.Timeout < 0:
		return fmt.Errorf("client: Config.Timeout is %v, must not be negative", c.Timeout)
	case c.ConnectTimeout < 0:
		return fmt.Errorf("client: Config.ConnectTimeout is %v, must not be negative", c.ConnectTimeout)
	case c.RequestBytesMax < 0:
		return fmt.Errorf("client: Config.RequestBytesMax is %d, must not be negative", c.RequestBytesMax)
	case strings.ContainsFunc(c.Token, func(r rune) bool { return r < ' ' || r > '~' }):
		return errors.New("client: Config.Token has characters that no header can hold, such as a line break: remove them")
	}
	return nil
}

// ReadAddresses reads gRPC addresses as people type them, as New does: with blanks around them, without the port where it is 9081, or
// with the scheme of a URL. Where that asks for TLS and secured is nil, the TLS returned trusts the authorities that this machine trusts.
func ReadAddresses(typed []string, secured *tls.Config) ([]string, *tls.Config, error) {
	addresses := make([]string, 0, len(typed))
	security := endpoint.Unsaid
	for _, text := range typed {
		address, says, err := readAddress(text)
		if err != nil {
			return nil, nil, fmt.Errorf("%q: %w", text, err)
		}
		if security == endpoint.Unsaid {
			security = says
		}
		if says != endpoint.Unsaid && (says != security || says == endpoint.PlainText && secured != nil) {
			return nil, nil, fmt.Errorf("%q, whose scheme contradicts the other addresses or the settings of TLS: write them all like host:port", text)
		}
		addresses = append(addresses, address)
	}
	if security == endpoint.TLS && secured == nil {
		secured = &tls.Config{MinVersion: tls.VersionTLS12}
	}
	return addresses, secured, nil
}

// defaultPort is that of a node's grpc-address.
const defaultPort = "9081"

// readAddress reads one address. A target of gRPC's with a scheme, such as unix:/run/node, is left to gRPC.
func readAddress(text string) (string, endpoint.Security, error) {
	if scheme, _, found := strings.Cut(text, ":/"); found && resolver.Get(scheme) != nil {
		return text, endpoint.Unsaid, nil
	}
	e, err := endpoint.Parse(text, defaultPort)
	return e.Address, e.Security, err
}

// policy is what the settings mean to the decisions; nodes counts the addresses, each once.
func (c *Config) policy(nodes int, identity uint64) policy.Config {
	return policy.Config{
		Nodes: nodes, Sessions: !c.DisableSessions, Identity: identity,
		BackoffMin: int64(c.BackoffMin), BackoffMax: int64(c.BackoffMax), AttemptTime: int64(c.AttemptTimeout),
		AttemptsMax: c.AttemptsMax, InFlightMax: c.MaxInFlight, WaitingMax: c.WaitingMax,
	}
}
