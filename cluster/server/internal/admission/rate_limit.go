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

// client identifies a token bucket: by name for a caller on the access list, otherwise by address.
type client struct {
	name    string
	address netip.Addr
	// blocking selects the bucket of Wait. It is separate from that of Allow, since waiting
	// messages keep their bucket empty and would starve the client's other calls.
	blocking bool
}

// prefixBits is the part of an IPv6 address that identifies a client, since a host can use all
// addresses of its /64 network.
const prefixBits = 64

// ClientOf returns the identity for rate limiting. g is nil for a caller that is not on the access
// list.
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

// RemoteAddress returns the IP address of a TCP peer, and the zero address for others, such as a
// test's pipe.
func RemoteAddress(a net.Addr) netip.Addr {
	if tcp, ok := a.(*net.TCPAddr); ok {
		return tcp.AddrPort().Addr()
	}
	return netip.Addr{}
}

// clientsMax bounds the clients that have a bucket of their own.
const clientsMax = 65536

// sweepInterval is the shortest time between two searches for unused token buckets, since a search
// visits all buckets.
const sweepInterval = time.Second

// RateLimiter has a token bucket for each recent client.
type RateLimiter struct {
	limit rate.Limit
	burst int

	mu        sync.Mutex
	buckets   map[client]*rate.Limiter // at most clientsMax
	lastSweep time.Time
	overflow  *rate.Limiter // shared by new clients while buckets is full
}

// NewRateLimiter returns a limiter, or nil if perSecond is 0. A burst of 0 means perSecond.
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

// Allow takes one of the client's tokens, and returns false if there is none.
func (r *RateLimiter) Allow(c client, now time.Time) bool {
	return r.bucketOf(c, now).AllowN(now, 1)
}

// Wait blocks until it can take one of the client's tokens. It returns false if ctx ends first.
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

// sweep deletes the buckets that are full, since a new bucket would behave the same.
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
