// Package lookup resolves host names in the background, outside the deadlines of dials.
//
// If the first name server is down, each lookup takes 5 s, so a lookup that ended with its dial
// would never succeed. Connect with Names.Dial, and repeat it after a failure. While a lookup is
// slow or the name servers fail, it uses the name's last addresses, which are kept only in memory.
package lookup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/socket"
)

const (
	// Timeout bounds a lookup. It lets the system's resolver try three name servers twice.
	Timeout = 30 * time.Second
	// QuietTime is how long a process waits for a lookup before it reports that.
	QuietTime = 2 * time.Second
	// slowAfter is the age at which a lookup is slow. A quicker one is awaited, since the last
	// addresses may belong to another process by now. A result is also reused for this long.
	slowAfter = 250 * time.Millisecond
	// fallbackDelay is how long an IP address may be silent before the next is dialled too.
	fallbackDelay = 250 * time.Millisecond
	namesMax      = 1024 // addresses whose lookups are remembered

	// Unanswered ends the error of a lookup that is still running.
	Unanswered = "the name servers have not answered yet"
	// SlowAdvice is for a lookup that has timed out, or during which its caller's timeout ended.
	SlowAdvice = "check the name servers, allow a longer timeout, or use IP addresses"
	// FailureAdvice is for a lookup that has failed promptly. Docker's name server may report the
	// name of a stopped container in that way.
	FailureAdvice = "start the node if its container is stopped, or check the name servers"
)

// Func returns the IP addresses of a host name.
type Func func(ctx context.Context, host string) ([]string, error)

// Names runs at most one lookup for each address. The zero value is ready for concurrent use.
type Names struct {
	Resolve  Func            // nil: the system's resolver
	Lifetime context.Context // ends all lookups; may be nil

	mu     sync.Mutex
	latest map[string]*Lookup
}

// Command has the lookups of the command line. Any other Names begins with these, so that the
// command's client doesn't wait a second time. Clients share nothing else: a new one would accept
// any cluster at an outdated address.
var Command Names

// HasName reports whether address is a host:port whose host is a name, and not an IP address.
func HasName(address string) bool {
	host, _, _ := net.SplitHostPort(address)
	_, err := netip.ParseAddr(host)
	return err != nil && host != "" && !strings.Contains(address, ":/")
}

// Lookup is one lookup of a name. Its callers share the slices, and must not change them.
type Lookup struct {
	began    time.Time
	last     []string    // the newest earlier answer; nil if that was that the name does not exist
	lastErr  error       // of the previous lookup
	usedLast atomic.Bool // Addresses has returned last
	pending  error       // what Wait returns until done ends

	done  context.Context // the fields below are valid once it has ended
	ended time.Time
	ips   []string
	err   error
}

// Start returns the current lookup of the host in address, or begins one.
func (n *Names) Start(address string) *Lookup {
	host, _, _ := net.SplitHostPort(address)
	inherited := Command.find(address)
	n.mu.Lock()
	defer n.mu.Unlock()
	previous := cmp.Or(n.latest[address], inherited)
	if n.latest == nil || len(n.latest) >= namesMax {
		n.latest = map[string]*Lookup{}
	}
	if previous != nil && (previous.done.Err() == nil || time.Since(previous.ended) < slowAfter) {
		n.latest[address] = previous
		return previous
	}
	done, finish := context.WithCancel(context.Background())
	l := &Lookup{began: time.Now(), done: done, pending: &net.DNSError{Name: host, Err: Unanswered, IsTimeout: true}}
	if !HasName(address) {
		l.ips = []string{host}
		finish()
		return l
	}
	if previous != nil {
		// An earlier failure, such as a name that does not exist, says more than the wait.
		l.last, l.pending = previous.ips, cmp.Or(previous.err, l.pending)
		l.lastErr = previous.err
		if isServerFailure(previous.err) {
			l.last = previous.last
		}
	}
	n.latest[address] = l
	resolve := n.Resolve
	if resolve == nil {
		resolve = resolveBySystem
	}
	go func() {
		defer finish()
		ctx, cancel := context.WithTimeout(cmp.Or(n.Lifetime, context.Background()), Timeout)
		defer cancel()
		l.ips, l.err = resolve(ctx, host)
		if l.err == nil && len(l.ips) == 0 {
			l.err = &net.DNSError{Name: host, Err: "the name has no address", IsNotFound: true}
		}
		l.ended = time.Now()
	}()
	return l
}

// resolveBySystem is the default Func. Unlike LookupHost, LookupIPAddr also sorts the addresses
// from /etc/hosts, so that those without a route come last.
func resolveBySystem(ctx context.Context, host string) (ips []string, err error) {
	found, err := net.DefaultResolver.LookupIPAddr(ctx, host)
	for _, ip := range found {
		ips = append(ips, ip.String())
	}
	return ips, err
}

func (n *Names) find(address string) *Lookup {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.latest[address]
}

// Err returns an error if the lookup of the name in address is slow, or the last one has failed.
func (n *Names) Err(address string) error {
	switch l := n.find(address); {
	case l == nil:
		return nil
	case l.done.Err() != nil:
		return l.err
	case time.Since(l.began) >= slowAfter:
		return l.pending
	default:
		return l.lastErr
	}
}

// Dial is socket.Dial with a lookup that outlasts ctx. Like net.Dialer, it races the IP addresses,
// and returns the first connection. Without one, it prefers "connection refused" to the errors of
// other addresses, since that shows that the process has exited.
func (n *Names) Dial(ctx context.Context, address string, userTimeout time.Duration) (net.Conn, error) {
	ips, err := n.Start(address).Addresses(ctx)
	if err != nil {
		return nil, err
	}
	_, port, _ := net.SplitHostPort(address)
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	conns, errs := make(chan net.Conn, len(ips)), make([]error, len(ips))
	var dials sync.WaitGroup
	for i, ip := range ips {
		turn, next := context.WithTimeout(ctx, fallbackDelay)
		dials.Go(func() {
			defer next()
			conn, err := socket.Dial(ctx, new(net.Dialer), net.JoinHostPort(ip, port), userTimeout)
			errs[i] = err
			if err == nil {
				conns <- conn
				cancel()
			}
		})
		<-turn.Done()
	}
	dials.Wait()
	for len(conns) > 1 {
		(<-conns).Close()
	}
	if len(conns) == 1 {
		return <-conns, nil
	}
	for _, err := range errs {
		if errors.Is(err, syscall.ECONNREFUSED) {
			return nil, err
		}
	}
	return nil, errs[0]
}

// Advice returns what to do about err if the name servers may have caused it, and otherwise "".
func Advice(err error) string {
	if !isServerFailure(err) {
		return ""
	}
	if failure, _ := errors.AsType[*net.DNSError](err); failure.IsTimeout {
		return SlowAdvice
	}
	return FailureAdvice
}

// isServerFailure reports whether err is from a lookup that is slow or has failed, except for a
// name that does not exist.
func isServerFailure(err error) bool {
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

// Addresses is Wait, except that it returns the name's last addresses, if there are any, as soon as
// the lookup is slow or the name servers have failed.
func (l *Lookup) Addresses(ctx context.Context) ([]string, error) {
	if _, err := l.Wait(ctx, slowAfter-time.Since(l.began)); isServerFailure(err) && l.last != nil {
		l.usedLast.Store(true)
		return l.last, nil
	}
	return l.Wait(ctx, Timeout)
}

// Confirm takes the failure of a connection that was dialled after l began, and waits up to limit
// for l. It returns the failure if that happened at the name's current addresses. Otherwise the
// error names the lookup, and does not wrap the failure: another process may have caused it.
func (l *Lookup) Confirm(ctx context.Context, limit time.Duration, failure error) error {
	ips, err := l.Wait(ctx, limit)
	if !l.usedLast.Load() {
		return cmp.Or(err, failure)
	}
	if slices.Equal(slices.Sorted(slices.Values(ips)), slices.Sorted(slices.Values(l.last))) {
		return failure
	}
	return fmt.Errorf("%w; at the last address: %s", cmp.Or(err, errors.New("the name has moved")), failure.Error())
}
