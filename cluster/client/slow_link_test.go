package client

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
)

// slowLink is a proxy that passes 1 MiB/s in each direction, or nothing while it is frozen.
type slowLink struct {
	address string
	frozen  atomic.Bool
}

// slowAttempt is less than half of what a large value takes on a slowLink.
const slowAttempt = 400 * time.Millisecond

var largeValue = make([]byte, 1<<20)

func newSlowLink(t *testing.T, server string) *slowLink {
	l := listen(t)
	link := &slowLink{address: l.Addr().String()}
	pump := func(to, from net.Conn) {
		defer to.Close()
		_ = from.(*net.TCPConn).SetReadBuffer(64 << 10) // a link holds little
		for b := make([]byte, 16<<10); ; {
			n, err := from.Read(b)
			time.Sleep(time.Duration(n) * time.Second >> 20)
			for link.frozen.Load() && t.Context().Err() == nil {
				time.Sleep(10 * time.Millisecond)
			}
			if _, failed := to.Write(b[:n]); err != nil || failed != nil {
				return
			}
		}
	}
	go func() {
		for near, err := l.Accept(); err == nil; near, err = l.Accept() {
			far, err := net.Dial("tcp", server)
			if err != nil {
				_ = near.Close()
				continue
			}
			go pump(far, near)
			go pump(near, far)
		}
	}()
	return link
}

// through has a client reach its only node by a link.
func (l *slowLink) through(c *Config) {
	c.Addresses, c.Resolve = []string{l.address}, func(string) string { return l.address }
	c.AttemptTimeout = slowAttempt
}

func TestOneAttemptIsEnoughOnASlowLink(t *testing.T) {
	put := func(ctx context.Context, c *Client) error {
		_, err := c.Put(ctx, []byte("k"), largeValue)
		return err
	}
	get := func(ctx context.Context, c *Client) error {
		_, err := c.Get(ctx, []byte("large/0"))
		return err
	}
	type use func(context.Context, *Client) error
	together := func(uses ...use) use {
		return func(ctx context.Context, c *Client) error {
			errs := make([]error, len(uses))
			var all sync.WaitGroup
			for i, one := range uses {
				all.Go(func() { errs[i] = one(ctx, c) })
			}
			all.Wait()
			return errors.Join(errs...)
		}
	}
	cases := map[string]use{
		"put": put, "get": get, "unary put": put, "unary get": get,
		"concurrent calls": together(put, put, get, get),
		"transaction": func(ctx context.Context, c *Client) error {
			_, err := c.Txn().Then(OpPut([]byte("k"), largeValue)).Commit(ctx)
			return err
		},
		"list": func(ctx context.Context, c *Client) error {
			err := errEmpty
			for _, err = range c.List(ctx, []byte("large/")) {
			}
			return err
		},
		"watch": func(ctx context.Context, c *Client) error {
			return firstError(c.Watch(ctx, []byte("large/0"), Since(1)))
		},
		"keep-alives next to an upload": func(ctx context.Context, c *Client) error {
			lease, err := c.Grant(ctx, time.Minute)
			if err != nil {
				return err
			}
			return together(put, put, func(ctx context.Context, c *Client) (err error) {
				for i := 0; i < 3 && err == nil; i++ {
					_, err = c.Renew(ctx, lease.ID())
				}
				return err
			})(ctx, c)
		},
	}
	var all sync.WaitGroup // they mostly sleep, so they need no limit as parallel tests have
	defer all.Wait()
	for name, use := range cases {
		all.Go(func() {
			t.Run(name, func(t *testing.T) {
				f, ctx := NewFake(t, 1).fakeCluster, within(t, patience)
				f.pageKeys = 1
				for i := range 2 {
					f.nodes[0].handle(&kvpb.Operation{
						Kind: operationPut, Key: fmt.Append(nil, "large/", i), Value: largeValue,
					})
				}
				var err error
				// a busy machine may stall a link
				for try := 0; try == 0 || err != nil && ctx.Err() == nil; try++ {
					c := connect(t, f, newSlowLink(t, f.nodes[0].address).through, func(c *Config) {
						c.AttemptsMax, c.Unary = 1, strings.HasPrefix(name, "unary")
						c.ConnectTimeout = patience // connecting is not under test
					})
					_, _ = c.Put(ctx, []byte("k"), nil) // its one attempt opens the session
					if err = use(ctx, c); err != nil {
						t.Log(err, c.Close()) // or its transfers would slow down the next try
					}
				}
				require.NoError(t, err)
			})
		})
	}
}

// A slow link between nodes, or a slow disk, moves no bytes on the client's connection.
func TestANodeThatIsSlowerThanAnAttemptIsWaitedFor(t *testing.T) {
	t.Parallel()
	bothModes(t, func(t *testing.T, mode func(*Config)) {
		f := newFakeCluster(t, 1)
		c := connect(t, f, mode, func(c *Config) { c.AttemptTimeout = 50 * time.Millisecond })
		f.delay.Store(int64(120 * time.Millisecond))
		require.EqualValues(t, 1, mustPut(t, c, "k").Version)
	})
}

// The kernel of a frozen node accepts small requests, which must not pass for progress.
func TestAFrozenNodeShowsNoTraffic(t *testing.T) {
	t.Parallel()
	f := newFakeCluster(t, 1)
	link := newSlowLink(t, f.nodes[0].address)
	c := connect(t, f, link.through, sessionless)
	_, err := c.Get(within(t, patience), []byte("k")) // unlike a put, it may be repeated
	require.NoError(t, err)
	link.frozen.Store(true)
	for range 30 {
		_, err := c.Put(within(t, 10*time.Millisecond), []byte("k"), make([]byte, 1<<10))
		require.Error(t, err)
	}
	traffic := &c.nodes[0].traffic
	require.LessOrEqual(t, traffic.movedAt.Load(), traffic.heardAt.Load())
}

// Large responses to other calls don't keep a call at a node that never answers it.
func TestANodeThatAnswersOnlyOtherCallsIsLeft(t *testing.T) {
	t.Parallel()
	f := newFakeCluster(t, 2)
	c, ctx := connect(t, f, func(c *Config) { c.AttemptTimeout = time.Second }), within(t, patience)
	_, err := c.Put(ctx, []byte("large"), largeValue[:64<<10])
	require.NoError(t, err)
	f.inject(func(node int, o *kvpb.Operation) fault {
		if node == 0 && o.Kind == operationPut {
			return hang
		}
		return none
	})
	var reader sync.WaitGroup
	defer reader.Wait()
	reading, stop := context.WithCancel(ctx)
	defer stop()
	reader.Go(func() {
		for reading.Err() == nil {
			_, _ = c.Get(reading, []byte("large"), Stale(), Node(f.nodes[0].address))
			time.Sleep(10 * time.Millisecond)
		}
	})
	mustPut(t, c, "k")
}

func TestAShortLeaseOutlivesAFrozenNode(t *testing.T) {
	t.Parallel()
	f := newFakeCluster(t, 2)
	now := new(atomic.Int64)
	c := connect(t, f, func(c *Config) { c.clock, c.AttemptTimeout = now.Load, 4*time.Second })
	// The round of keep-alives has less than 2 s, which is not one usual attempt.
	lease, err := c.Grant(within(t, patience), 3*time.Second)
	require.NoError(t, err)
	f.keepAlives.with(func(k *keepAlives) { k.silent = func(node int) bool { return node == 0 } })
	now.Store(int64(1100 * time.Millisecond))
	lease.KeepAlive()
	require.Eventually(t, func() bool { return f.keepAlives.renewals()[lease.ID()] > 0 }, patience, time.Millisecond)
}
