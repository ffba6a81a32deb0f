package client

import (
	"cmp"
	"context"
	"net"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/lookup"
	"google.golang.org/grpc/resolver"
)

const (
	// lookupInterval is the shortest time between two DNS lookups of a node's name, which happen
	// only while there is no connection. A node that returns under another IP address is found
	// within this time plus the time to connect.
	lookupInterval = 500 * time.Millisecond
	// lookupScheme is the scheme of gRPC targets that resolverBuilder resolves.
	lookupScheme = "lockstep"
)

// resolverBuilder creates the DNS resolvers for gRPC. gRPC's own resolver repeats a lookup only
// after 30 s. By then a rolling restart can have given every pod a new IP address, and the client
// would know none of them.
type resolverBuilder struct {
	names *lookup.Names
	// after is the IP address and port that an earlier channel has dialed last, or nil. The
	// addresses are then tried from the next one on, so that successive channels reach all nodes.
	after *string
}

// Scheme implements resolver.Builder.
func (resolverBuilder) Scheme() string { return lookupScheme }

// Build implements resolver.Builder. gRPC calls it once for each node.
func (l resolverBuilder) Build(
	target resolver.Target, cc resolver.ClientConn, _ resolver.BuildOptions,
) (resolver.Resolver, error) {
	host, port, err := net.SplitHostPort(target.Endpoint())
	if err != nil {
		return nil, err
	}
	w := &dnsResolver{
		resolverBuilder: l, address: net.JoinHostPort(cmp.Or(host, "localhost"), port), port: port, cc: cc,
		again: make(chan struct{}, 1), done: make(chan struct{}),
	}
	ctx, cancel := context.WithCancel(context.Background())
	w.cancel = cancel
	if !lookup.HasName(w.address) {
		close(w.done)
		w.update([]string{host})
		return w, nil
	}
	go w.run(ctx)
	return w, nil
}

// dnsResolver resolves the name of one node.
type dnsResolver struct {
	resolverBuilder
	address, port string
	cc            resolver.ClientConn
	again         chan struct{} // requests a lookup; capacity 1
	cancel        context.CancelFunc
	done          chan struct{} // closed when run has returned
	last          []string      // sorted addresses of the last lookup
}

// ResolveNow implements resolver.Resolver. gRPC calls it when a connection has failed.
func (w *dnsResolver) ResolveNow(resolver.ResolveNowOptions) {
	select {
	case w.again <- struct{}{}:
	default:
	}
}

// Close implements resolver.Resolver.
func (w *dnsResolver) Close() {
	w.cancel()
	<-w.done
}

// run resolves the name at the start and whenever gRPC asks for it. It repeats a failed lookup.
func (w *dnsResolver) run(ctx context.Context) {
	defer close(w.done)
	for {
		known := w.resolve(ctx)
		select {
		case <-ctx.Done():
			return
		case <-time.After(lookupInterval):
		}
		if !known {
			continue
		}
		select {
		case <-ctx.Done():
			return
		case <-w.again:
		}
	}
}

// resolve makes one lookup, and reports whether it succeeded. A new channel gets the last
// addresses meanwhile, if the lookup is slow.
func (w *dnsResolver) resolve(ctx context.Context) bool {
	l := w.names.Start(w.address)
	if ips, err := l.Addresses(ctx); err == nil {
		w.update(ips)
	}
	ips, err := l.Wait(ctx, lookup.Timeout)
	if err != nil {
		w.cc.ReportError(err) // gRPC keeps the previous addresses
		w.last = nil
		return false
	}
	w.update(ips)
	return true
}

// addLookupError adds to the result of a failed connection that the lookup of the node's name is
// slow or fails. If nothing was dialed yet, that is the only cause.
func (n *node) addLookupError(r *result) {
	switch err := n.names.Err(n.address); {
	case err == nil:
	case n.dialed.Load() == nil || r.message == "" || r.message == err.Error():
		r.message, r.lookupAdvice = err.Error(), lookup.Advice(err)
	default:
		r.message = err.Error() + "; at the last address: " + r.message
	}
}

// update passes the addresses to gRPC if their set has changed. DNS servers rotate the order of
// their answers, and each update would make gRPC restart its connection attempts.
func (w *dnsResolver) update(ips []string) {
	sorted := slices.Sorted(slices.Values(ips))
	if slices.Equal(sorted, w.last) {
		return
	}
	w.last = sorted
	if w.after != nil {
		last, _, _ := net.SplitHostPort(*w.after) // it is the result of JoinHostPort
		next := slices.Index(sorted, last) + 1
		ips = slices.Concat(sorted[next:], sorted[:next])
	}
	all := make([]resolver.Address, 0, len(ips))
	for _, ip := range ips {
		all = append(all, resolver.Address{Addr: net.JoinHostPort(ip, w.port)})
	}
	_ = w.cc.UpdateState(resolver.State{Addresses: all}) // fails only for an empty list
}
