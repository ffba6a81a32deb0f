package admission

import (
	"context"
	"net"
	"net/netip"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/access"
	"golang.org/x/time/rate"
)

// client is whom a rate is counted for: a caller on the access list by its name, anybody else by
// address.
type client struct {
	name     string
	address  netip.Addr
	blocking bool // what waits for a token has a bucket of its own, which it keeps empty
}

// prefixBits is what of an IPv6 address tells clients apart: whoever has one address has all others
// of its network, too.
const prefixBits = 64

func ClientOf(g *access.Grant, address netip.Addr) client {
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

// RemoteAddress is the zero address for what has none, such as a test's pipe.
func RemoteAddress(a net.Addr) netip.Addr {
	if tcp, ok := a.(*net.TCPAddr); ok {
		return tcp.AddrPort().Addr()
	}
	return netip.Addr{}
}

// clientsMax bounds the clients that are counted each for itself.
const clientsMax = 65536

// sweepInterval is how often room is looked for at the most, since a sweep looks at all clients.
const sweepInterval = time.Second

// RateLimiter has a token bucket for each client that was here lately. nil admits everything.
type RateLimiter struct {
	limit rate.Limit
	burst int

	mu        sync.Mutex
	buckets   map[client]*rate.Limiter // at most clientsMax
	lastSweep time.Time
	overflow  *rate.Limiter // shared by those who come when there is no room
}

// NewRateLimiter returns nil for no bound. burst 0 is as many as perSecond.
func NewRateLimiter(perSecond, burst int) *RateLimiter {
	if perSecond == 0 {
		return nil
	}
	if burst == 0 {
		burst = perSecond
	}
	r := &RateLimiter{limit: rate.Limit(perSecond), burst: burst, buckets: map[client]*rate.Limiter{}}
	r.overflow = r.newBucket()
	return r
}

func (r *RateLimiter) newBucket() *rate.Limiter { return rate.NewLimiter(r.limit, r.burst) }

// Allow takes a token of the client's, or says that there is none.
func (r *RateLimiter) Allow(c client, now time.Time) bool {
	return r == nil || r.bucketOf(c, now).AllowN(now, 1)
}

// Wait takes a token of the client's as soon as there is one. It returns false if ctx ends first.
func (r *RateLimiter) Wait(ctx context.Context, c client) bool {
	c.blocking = true
	token := r.bucketOf(c, time.Now()).Reserve()
	select {
	case <-time.After(token.Delay()):
		return true
	case <-ctx.Done():
		token.Cancel()
		return false
	}
}

func (r *RateLimiter) bucketOf(c client, now time.Time) *rate.Limiter {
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
		return r.overflow
	}
	b = r.newBucket()
	r.buckets[c] = b
	return b
}

// sweep forgets full buckets: a new one would be the same.
func (r *RateLimiter) sweep(now time.Time) {
	if now.Sub(r.lastSweep) < sweepInterval {
		return
	}
	r.lastSweep = now
	for c, b := range r.buckets {
		if b.TokensAt(now) >= float64(r.burst) {
			delete(r.buckets, c)
		}
	}
}
