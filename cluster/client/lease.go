package client

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/peer"
)

// Lease is a time after which the store deletes keys, unless the client renews it: their holder may have crashed. Begin with Client.Grant, put keys
// WithLease, and call KeepAlive if they shall live as long as this program does.
//
// The store and the holder see the end of a lease at different times. Lost comes first: by then the lease may have ended, whether this client hears of it
// or not.
type Lease struct {
	client *Client
	id     uint64
	ttl    time.Duration
	lost   chan struct{}

	// Under the keeper's lock.
	rule   policy.Lease
	visit  *visit        // in the agenda
	place  int           // in the visit
	early  time.Duration // by how much the next keep-alive is sent before it is due
	keep   bool
	asked  bool  // a keep-alive is under way
	rest   int64 // no keep-alive before this instant, since the last one failed
	ended  bool  // lost is closed
	reason error // why, and before that why the last keep-alive failed
}

// ErrLeaseLost is found in the error of a lease that must be considered lost.
var ErrLeaseLost = errors.New("lockstep: the lease is lost")

// Grant creates a lease that ends when ttl has passed since the grant or the last keep-alive; the store has a shortest one, a second by default. If the
// response is lost the client grants another lease, and the first ends by itself.
func (c *Client) Grant(ctx context.Context, ttl time.Duration, options ...Option) (*Lease, error) {
	if ttl < time.Millisecond {
		return nil, &RefusedError{Operation: "grant", Reason: policy.ReasonInvalid, Message: fmt.Sprintf("the TTL is %v, and a millisecond is the least", ttl)}
	}
	var sent int64
	r, err := repeat(ctx, c, "grant", options, func(ctx context.Context, n *node, p *peer.Peer) (*kvpb.GrantLeaseResponse, error) {
		sent = c.keeper.now() // of the attempt that is acknowledged
		return kvpb.NewLeaseClient(n.conn).Grant(ctx, &kvpb.GrantLeaseRequest{TtlMillis: uint64(ttl.Milliseconds())}, grpc.Peer(p))
	})
	if err != nil {
		return nil, err
	}
	l := &Lease{client: c, id: r.Lease, ttl: time.Duration(r.TtlMillis) * time.Millisecond, lost: make(chan struct{})}
	l.rule.Renewed(c.keeper.now(), sent, int64(l.ttl))
	c.keeper.add(l)
	return l, nil
}

// ID is the lease's number, for WithLease and for other clients.
func (l *Lease) ID() uint64 { return l.id }

// TTL is what the store granted.
func (l *Lease) TTL() time.Duration { return l.ttl }

// KeepAlive has the client renew the lease until it is revoked or lost, or until the client is closed.
func (l *Lease) KeepAlive() { l.client.keeper.keep(l) }

// Lost is closed when the holder must act as if the lease had ended: one TTL, less a sixteenth for the drift of clocks, after the last acknowledged
// keep-alive was sent. It needs no response, and counts the time in which the machine is suspended. It is also closed when the lease is revoked.
func (l *Lease) Lost() <-chan struct{} { return l.lost }

// Context is for work that must end with the lease: it ends when the lease is lost, with Err as its cause. Call cancel when the work is done.
func (l *Lease) Context(parent context.Context) (ctx context.Context, cancel context.CancelFunc) {
	ctx, end := context.WithCancelCause(parent)
	go func() {
		select {
		case <-l.lost:
			end(l.Err())
		case <-ctx.Done():
		}
	}()
	return ctx, func() { end(context.Canceled) }
}

// Left is for how long the lease can still be relied on; 0: not any more. After a suspend of the machine it is right before Lost is.
func (l *Lease) Left() time.Duration { return l.client.keeper.left(l) }

// Err says why the lease is lost; nil: it is not. The error is ErrLeaseLost to errors.Is.
func (l *Lease) Err() error { return l.client.keeper.err(l) }

// Revoke ends the lease and deletes its keys, under one revision. A lease that has ended already is no error. If this fails, the lease is not renewed any
// more, and ends by itself.
func (l *Lease) Revoke(ctx context.Context) error {
	l.client.keeper.end(l, errors.New("it was revoked"))
	return l.client.revoke(ctx, l.id, true, nil)
}

// Revoke ends a lease by its number and deletes its keys.
func (c *Client) Revoke(ctx context.Context, lease uint64, options ...Option) error {
	return c.revoke(ctx, lease, false, options)
}

// revoke takes a lease that does not exist for one that it has ended, if it may have been there.
func (c *Client) revoke(ctx context.Context, lease uint64, existed bool, options []Option) error {
	_, err := repeat(ctx, c, "revoke", options, func(ctx context.Context, n *node, p *peer.Peer) (*kvpb.RevokeLeaseResponse, error) {
		r, err := kvpb.NewLeaseClient(n.conn).Revoke(ctx, &kvpb.RevokeLeaseRequest{Lease: lease}, grpc.Peer(p))
		if err != nil && existed && answerOfError(err, true, &result{}).Reason == policy.ReasonLeaseNotFound {
			return r, nil
		}
		existed = true // the response to this attempt may be lost, and the next one finds nothing
		return r, err
	})
	return err
}

// Renew sends one keep-alive for a lease by its number, and returns for how long it lasts from before the call. Lease.KeepAlive renews without end.
// If a response is lost, it is sent again. The error is an UnknownError unless a later attempt renews the lease, or finds that it has ended.
// Set the context's deadline to when the lease would expire: a silent node is then left in time.
func (c *Client) Renew(ctx context.Context, lease uint64) (time.Duration, error) {
	var ttl time.Duration
	var failed error
	left := c.config.Timeout
	if deadline, ok := ctx.Deadline(); ok {
		left = time.Until(deadline)
	}
	err := c.renew(ctx, []uint64{lease}, left, func(_ int64, node string, results []result) {
		for _, r := range results {
			ttl, failed = time.Duration(r.ttlMillis)*time.Millisecond, r.keepAliveError(node)
		}
	})
	if err == nil {
		err = failed
	}
	return ttl, err
}

// LeaseState is what the store knows of a lease.
type LeaseState struct {
	ID        uint64
	TTL, Left time.Duration
	KeyCount  uint64
	Keys      [][]byte // the first ones
}

// leaseKeysShown is how many of its keys LeaseState has at most.
const leaseKeysShown = 1000

// LeaseState reads how much time a lease has left, and its keys. That there is no such lease is a RefusedError.
func (c *Client) LeaseState(ctx context.Context, lease uint64, options ...Option) (LeaseState, error) {
	r, err := ask(ctx, c, "lease", policy.Read, options, func(ctx context.Context, n *node, p *peer.Peer) (*kvpb.GetLeaseResponse, error) {
		return kvpb.NewLeaseClient(n.conn).Get(ctx, &kvpb.GetLeaseRequest{Lease: lease, KeysLimit: leaseKeysShown}, grpc.Peer(p))
	})
	if err != nil {
		return LeaseState{}, err
	}
	return LeaseState{ID: r.Lease, TTL: time.Duration(r.TtlMillis) * time.Millisecond, Left: time.Duration(r.RemainingMillis) * time.Millisecond,
		KeyCount: r.KeyCount, Keys: r.Keys}, nil
}

// Leases reads the numbers of all leases, in ascending order. An error is the last element.
func (c *Client) Leases(ctx context.Context, options ...Option) iter.Seq2[uint64, error] {
	return func(yield func(uint64, error) bool) {
		for after, more := uint64(0), true; more; {
			r, err := ask(ctx, c, "leases", policy.Read, options, func(ctx context.Context, n *node, p *peer.Peer) (*kvpb.ListLeasesResponse, error) {
				return kvpb.NewLeaseClient(n.conn).List(ctx, &kvpb.ListLeasesRequest{After: after}, grpc.Peer(p))
			})
			if err != nil {
				yield(0, err)
				return
			}
			for _, after = range r.Leases {
				if !yield(after, nil) {
					return
				}
			}
			more = r.More && len(r.Leases) > 0
		}
	}
}
