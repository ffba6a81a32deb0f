package server

import (
	"context"
	"net"
	"net/netip"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/access"
	"golang.org/x/time/rate"
)

// client is whom a rate is counted for: a caller on the access list by its name, anybody else by address.
type client struct {
	name    string
	address netip.Addr
	waits   bool // what waits for a token has a bucket of its own, which it keeps empty
}

// prefixBits is what of an IPv6 address tells clients apart: whoever has one address has all others of its network, too.
const prefixBits = 64

func clientOf(g *access.Grant, address netip.Addr) client {
	if g != nil {
		return client{name: g.Name}
	}
	address = address.Unmap()
	if address.Is6() {
		if p, err := address.Prefix(prefixBits); err == nil {
			address = p.Addr()
		}
	}
	return client{address: address}
}

// remoteAddress is the zero address for what has none, such as a test's pipe.
func remoteAddress(a net.Addr) netip.Addr {
	if tcp, ok := a.(*net.TCPAddr); ok {
		return tcp.AddrPort().Addr()
	}
	return netip.Addr{}
}

// clientsMax bounds the clients that are counted each for itself.
const clientsMax = 65536

// sweepInterval is how often room is looked for at the most, since a sweep looks at all clients.
const sweepInterval = time.Second

// rates has a token bucket for each client that was here lately. nil admits everything.
type rates struct {
	limit rate.Limit
	burst int

	mu      sync.Mutex
	buckets map[client]*rate.Limiter // at most clientsMax
	swept   time.Time
	crowd   *rate.Limiter // shared by those who come when there is no room
}

// newRates returns nil for no bound. burst 0 is as many as perSecond.
func newRates(perSecond, burst int) *rates {
	if perSecond == 0 {
		return nil
	}
	if burst == 0 {
		burst = perSecond
	}
	r := &rates{limit: rate.Limit(perSecond), burst: burst, buckets: map[client]*rate.Limiter{}}
	r.crowd = r.bucket()
	return r
}

func (r *rates) bucket() *rate.Limiter { return rate.NewLimiter(r.limit, r.burst) }

// admit takes a token of the client's, or says that there is none.
func (r *rates) admit(c client, now time.Time) bool {
	return r == nil || r.of(c, now).AllowN(now, 1)
}

// await takes a token of the client's as soon as there is one. It returns false if ctx ends first.
func (r *rates) await(ctx context.Context, c client) bool {
	c.waits = true
	token := r.of(c, time.Now()).Reserve()
	select {
	case <-time.After(token.Delay()):
		return true
	case <-ctx.Done():
		token.Cancel()
		return false
	}
}

func (r *rates) of(c client, now time.Time) *rate.Limiter {
	r.mu.Lock()
	defer r.mu.Unlock()
	b, ok := r.buckets[c]
	if ok {
		return b
	}
	if len(r.buckets) >= clientsMax {
		r.sweep(now)
	}
	if len(r.buckets) >= clientsMax {
		return r.crowd
	}
	b = r.bucket()
	r.buckets[c] = b
	return b
}

// sweep forgets full buckets: a new one would be the same.
func (r *rates) sweep(now time.Time) {
	if now.Sub(r.swept) < sweepInterval {
		return
	}
	r.swept = now
	for c, b := range r.buckets {
		if b.TokensAt(now) >= float64(r.burst) {
			delete(r.buckets, c)
		}
	}
}
