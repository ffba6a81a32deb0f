package driver

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
	etcdpb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

// Holder is a client that can hold leases.
type Holder interface {
	// Hold grants a lease for each key, puts the key with it, and renews it each third of its TTL until the context ends: then the leases expire with
	// their keys. It returns when all keys are there; lost is how many leases could not be kept since.
	Hold(ctx context.Context, ttl time.Duration, keys [][]byte, held func(leases int)) (lost func() int, err error)
}

// grantingMax is how many leases are granted at a time.
const grantingMax = 256

// grantAll calls grant for each key, several at a time, until one fails.
func grantAll(ctx context.Context, keys [][]byte, held func(int), grant func(i int) error) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var granting sync.WaitGroup
	var next, done atomic.Int64
	for range min(grantingMax, len(keys)) {
		granting.Go(func() {
			for i := int(next.Add(1)) - 1; i < len(keys) && ctx.Err() == nil; i = int(next.Add(1)) - 1 {
				if err := grant(i); err != nil {
					cancel(fmt.Errorf("a lease could not be granted: %w", err))
				}
				held(int(done.Add(1)))
			}
		})
	}
	granting.Wait()
	return context.Cause(ctx)
}

// Hold has a client of its own, which renews leases by itself.
func (l lockstep) Hold(ctx context.Context, ttl time.Duration, keys [][]byte, held func(leases int)) (lost func() int, err error) {
	holder, err := client.New(l.config)
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, func() { _ = holder.Close() }) // what it may fail at is to close its session, which expires
	leases := make([]*client.Lease, len(keys))
	err = grantAll(ctx, keys, held, func(i int) (err error) {
		if leases[i], err = holder.Grant(ctx, ttl); err == nil {
			leases[i].KeepAlive()
			_, err = holder.Put(ctx, keys[i], nil, client.WithLease(leases[i].ID()))
		}
		return err
	})
	return func() (n int) {
		for _, one := range leases {
			if one.Err() != nil {
				n++
			}
		}
		return n
	}, err
}

// Hold has a stream to each node for the keep-alives of its share of the leases.
func (e *etcd) Hold(ctx context.Context, ttl time.Duration, keys [][]byte, held func(leases int)) (lost func() int, err error) {
	var gone atomic.Int64
	keepers := make([]*etcdKeeper, len(e.connections))
	for i, connection := range e.connections {
		stream, err := etcdpb.NewLeaseClient(connection).LeaseKeepAlive(ctx)
		if err != nil {
			return nil, err
		}
		keepers[i] = &etcdKeeper{every: ttl / 3}
		go keepers[i].send(ctx, stream)
		go func() {
			for {
				r, err := stream.Recv()
				if err != nil {
					return
				}
				if r.TTL <= 0 {
					gone.Add(1)
				}
			}
		}()
	}
	err = grantAll(ctx, keys, held, func(i int) error {
		node := i % len(keepers)
		r, err := etcdpb.NewLeaseClient(e.connections[node]).LeaseGrant(ctx, &etcdpb.LeaseGrantRequest{TTL: int64(ttl / time.Second)})
		if err == nil && r.Error != "" {
			err = errors.New(r.Error)
		}
		if err != nil {
			return err
		}
		keepers[node].add(r.ID)
		_, err = etcdpb.NewKVClient(e.connections[node]).Put(ctx, &etcdpb.PutRequest{Key: keys[i], Lease: r.ID})
		return err
	})
	return func() int { return int(gone.Load()) }, err
}

// etcdKeeper renews leases in the order in which they are due, which is that of the queue.
type etcdKeeper struct {
	every time.Duration
	mu    sync.Mutex
	queue []etcdLease
}

type etcdLease struct {
	id  int64
	due time.Time
}

func (k *etcdKeeper) add(id int64) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.queue = append(k.queue, etcdLease{id, time.Now().Add(k.every)})
}

// keepPause is the least time between two rounds of keep-alives: that of Lockstep's client.
const keepPause = 40 * time.Millisecond

func (k *etcdKeeper) send(ctx context.Context, stream etcdpb.Lease_LeaseKeepAliveClient) {
	for wait.For(ctx, keepPause) {
		for _, id := range k.take(time.Now()) {
			if stream.Send(&etcdpb.LeaseKeepAliveRequest{ID: id}) != nil {
				return // the store shows that they expire
			}
		}
	}
}

// take returns the leases that are due, and puts them behind all others.
func (k *etcdKeeper) take(now time.Time) (due []int64) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for len(k.queue) > 0 && !k.queue[0].due.After(now) {
		one := k.queue[0]
		due = append(due, one.id)
		k.queue = append(k.queue[1:], etcdLease{one.id, now.Add(k.every)})
	}
	return due
}
