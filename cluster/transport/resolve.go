package transport

import (
	"context"
	"fmt"
	"net"
	"slices"
	"sync/atomic"

	"github.com/lockstepdb/lockstep/internal/lib/lookup"
	"github.com/lockstepdb/lockstep/internal/peering"
)

// target is a peer's address, and the IP address and port to dial for it. TLS and HTTP/2 send the
// address, because a proxy may route by its name.
type target struct{ address, resolved string }

// dialFunc connects and performs the handshake. The stream ends with ctx.
type dialFunc func(ctx context.Context, to target) error

// peerName is the host name in a peer's address.
type peerName struct {
	*lookup.Name              // nil if the address has no name
	reached      atomic.Value // the IP address of the last handshake, as a string
}

// nameOf returns the name in address. All dials of an address share it, and so share a lookup.
func (t *Transport) nameOf(address string) *peerName {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.names[address] == nil {
		if len(t.names) >= namesMax {
			clear(t.names)
		}
		t.names[address] = &peerName{Name: lookup.NameOf(address, t.resolve)}
	}
	return t.names[address]
}

// resolveAndDial calls dial for the IP addresses of address. While the lookup is slow or fails, it
// uses the last ones. If it gives up on a lookup, that continues for the caller's next attempt.
// The caller must cancel ctx in the end.
func (t *Transport) resolveAndDial(ctx context.Context, address string, dial dialFunc) error {
	name := t.nameOf(address)
	if name.Name == nil {
		return dial(ctx, target{address, address})
	}
	l, patience := name.Start(t.ctx), handshakeTimeout
	last := l.Fallback(ctx)
	var failure error
	if last != nil {
		attempt, cancel := context.WithCancel(ctx)
		defer l.OnChange(cancel)()
		if failure = name.dialEach(attempt, address, last, dial); failure == nil {
			return nil
		}
		// Another node may have the address by now. So a refusal, which can stop this node, counts
		// only once the lookup has confirmed the address.
		patience = 0
		if peering.AsRefusal(failure) != nil {
			patience = lookup.Timeout
		}
	}
	ips, err := l.Wait(ctx, patience)
	switch {
	case err != nil && last != nil:
		return fmt.Errorf("%w; at the last address: %s", err, failure.Error())
	case err != nil:
		return err
	case last != nil && lookup.SameAddresses(ips, last):
		return failure
	}
	return name.dialEach(ctx, address, ips, dial)
}

// dialEach tries the IP addresses until a node answers, and begins with the one that did so last.
func (n *peerName) dialEach(ctx context.Context, address string, ips []string, dial dialFunc) (all error) {
	_, port, _ := net.SplitHostPort(address)
	reached, _ := n.reached.Load().(string)
	first := max(0, slices.Index(ips, reached))
	for _, ip := range slices.Concat(ips[first:], ips[:first]) {
		err := dial(ctx, target{address, net.JoinHostPort(ip, port)})
		if err == nil {
			n.reached.Store(ip)
			return nil
		}
		if all != nil {
			err = fmt.Errorf("%w; at %s: %w", all, ip, err)
		}
		all = err
	}
	return all
}
