// Package lookup resolves host names in the background, outside the deadlines of dials.
//
// If the first name server is down, each lookup takes 5 s, so a lookup that ended with its dial
// would never succeed. Call Name.Start for each dial, try the addresses from Lookup.Fallback if
// there are any, and then those from Lookup.Wait. Addresses are kept only in memory.
package lookup

import (
	"cmp"
	"context"
	"errors"
	"net"
	"net/netip"
	"slices"
	"sync"
	"time"
)

const (
	// Timeout bounds a lookup. It lets the system's resolver try three name servers twice.
	Timeout = 30 * time.Second
	// slowAfter is the age at which a lookup is slow. A quicker one is awaited, since the last
	// addresses may belong to another process by now.
	slowAfter = 250 * time.Millisecond

	// Unanswered ends the error of a lookup that is still running.
	Unanswered = "the name servers have not answered yet"
	// Advice is for a caller whose own timeout has ended during a lookup.
	Advice = "check the name servers, allow a longer timeout, or use IP addresses"
)

// Func returns the IP addresses of a host name.
type Func func(ctx context.Context, host string) ([]string, error)

// Name is a host name with at most one running lookup. It is safe for concurrent use.
type Name struct {
	host    string
	resolve Func

	mu     sync.Mutex
	latest *Lookup // nil before the first Start
}

// NameOf returns the name in a host:port, or nil if the address has none. If resolve is nil, the
// system's resolver is used.
func NameOf(address string, resolve Func) *Name {
	host, _, _ := net.SplitHostPort(address)
	if _, err := netip.ParseAddr(host); err == nil || host == "" {
		return nil
	}
	if resolve == nil {
		resolve = net.DefaultResolver.LookupHost
	}
	return &Name{host: host, resolve: resolve}
}

// Lookup is one lookup of a Name. Its callers share the slices, and must not change them.
type Lookup struct {
	began   time.Time
	last    []string // the newest earlier answer; nil if that was that the name does not exist
	pending error    // what Wait returns until done ends

	done context.Context
	ips  []string // ips and err are valid once done has ended
	err  error
}

// Start returns the running lookup, or begins one. ctx ends it, and should outlast the dial.
func (n *Name) Start(ctx context.Context) *Lookup {
	n.mu.Lock()
	defer n.mu.Unlock()
	previous := n.latest
	if previous != nil && previous.done.Err() == nil {
		return previous
	}
	l := &Lookup{began: time.Now(), pending: &net.DNSError{Name: n.host, Err: Unanswered, IsTimeout: true}}
	if previous != nil {
		// An earlier failure, such as a name that does not exist, says more than the wait.
		l.last, l.pending = previous.known(), cmp.Or(previous.err, l.pending)
	}
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	done, finish := context.WithCancel(context.Background())
	l.done, n.latest = done, l
	go func() {
		defer finish()
		defer cancel()
		l.ips, l.err = n.resolve(ctx, n.host)
	}()
	return l
}

// Slow returns an error if a slow lookup is running. n may be nil.
func (n *Name) Slow() error {
	if n == nil {
		return nil
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if l := n.latest; l != nil && l.done.Err() == nil && time.Since(l.began) >= slowAfter {
		return l.pending
	}
	return nil
}

// known returns the newest addresses after l has ended.
func (l *Lookup) known() []string {
	if IsServerFailure(l.err) {
		return l.last
	}
	return l.ips
}

// IsServerFailure reports whether err is from a lookup that is slow or has failed, except for a
// name that does not exist.
func IsServerFailure(err error) bool {
	failure, ok := errors.AsType[*net.DNSError](err)
	return ok && !failure.IsNotFound
}

// Wait returns the result of the lookup. It gives up, and lets the lookup continue, when limit has
// passed or ctx has ended.
func (l *Lookup) Wait(ctx context.Context, limit time.Duration) ([]string, error) {
	select {
	case <-l.done.Done():
	case <-ctx.Done():
	case <-time.After(limit):
	}
	if l.done.Err() == nil {
		return nil, l.pending
	}
	return l.ips, l.err
}

// Fallback returns the name's last addresses as soon as the lookup is slow or the name servers have
// failed. It returns nil if there are none, or the lookup has had a quick answer.
func (l *Lookup) Fallback(ctx context.Context) []string {
	if _, err := l.Wait(ctx, slowAfter-time.Since(l.began)); IsServerFailure(err) {
		return l.last
	}
	return nil
}

// OnChange calls f if the lookup returns other addresses than the last, until stop is called.
func (l *Lookup) OnChange(f func()) (stop func() bool) {
	return context.AfterFunc(l.done, func() {
		if l.err == nil && !SameAddresses(l.ips, l.last) {
			f()
		}
	})
}

// SameAddresses reports whether a and b differ at most in their order, which name servers rotate.
func SameAddresses(a, b []string) bool {
	return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
}
