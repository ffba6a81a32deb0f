package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/internal/harness/testcluster"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
)

const (
	// runTimeout bounds the entire run.
	runTimeout = 5 * time.Minute
	// writeTimeout bounds one attempt at a write.
	writeTimeout = 4 * time.Second
	// retryDelay is the pause after a failed attempt.
	retryDelay = 20 * time.Millisecond
	// readers is the number of concurrent reads through each node when the written keys are
	// verified.
	readers = 16
)

// crashTest is the state of one run.
type crashTest struct {
	nodes, keys, clients int
	binary, dir          string
	out                  io.Writer

	acknowledged atomic.Int64
	unknown      atomic.Int64
	refused      atomic.Int64
	writes       []keyWrites // by key
	// leaderBack is closed when the killed leader serves again. The clients wait for that before
	// they write the second half of the keys.
	leaderBack chan struct{}
}

// keyWrites records the writes of one key. While the clients run, only the key's own client uses
// it.
type keyWrites struct {
	acknowledged string // the newest acknowledged value; empty for none
	// possible are the values of the writes whose outcome is unknown. Any of them may replace the
	// acknowledged value, even after the client has given up on it.
	possible []string
}

func (s *crashTest) run(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, runTimeout)
	defer cancel()
	s.writes, s.leaderBack = make([]keyWrites, s.keys), make(chan struct{})
	o := testcluster.Options{Binary: s.binary, Dir: filepath.Join(s.dir, "data"), Nodes: s.nodes}
	c, err := testcluster.Start(ctx, o)
	if err != nil {
		return err
	}
	defer func() { c.Close() }()
	begun := time.Now()
	if err := s.writeAndKill(ctx, c); err != nil {
		return err
	}
	fmt.Fprintf(s.out, "%d nodes: %d keys acknowledged in %v, with %d attempts refused and %d of unknown outcome\n",
		s.nodes, s.acknowledged.Load(), time.Since(begun).Round(time.Millisecond), s.refused.Load(), s.unknown.Load())
	if err := s.readThroughAll(ctx, c); err != nil {
		return err
	}
	if code, err := c.Stop(ctx); err != nil || code != 0 {
		return errors.Join(fmt.Errorf("the stop exited with code %d: %s", code, c.Errors()), err)
	}
	if c, err = testcluster.Start(ctx, o); err != nil {
		return fmt.Errorf("start again: %w", err)
	}
	return s.readThroughAll(ctx, c)
}

// writeAndKill runs the clients until all keys are written. It kills the leader after a quarter of
// the keys, and all nodes after three quarters.
func (s *crashTest) writeAndKill(ctx context.Context, c *testcluster.Cluster) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var clients sync.WaitGroup
	for i := range s.clients {
		clients.Go(func() {
			if err := s.client(ctx, c, i); err != nil {
				cancel(err)
			}
		})
	}
	clients.Go(func() {
		if err := s.kill(ctx, c); err != nil {
			cancel(err)
		}
	})
	clients.Wait()
	return context.Cause(ctx)
}

func (s *crashTest) kill(ctx context.Context, c *testcluster.Cluster) error {
	if err := s.await(ctx, int64(s.keys)/4); err != nil {
		return err
	}
	mark, leader := c.Mark(), c.Leader()
	if err := c.Kill(leader); err != nil {
		return fmt.Errorf("kill the leader: %w", err)
	}
	fmt.Fprintf(s.out, "killed the leader, node %d, after %d writes\n", leader, s.acknowledged.Load())
	if _, err := c.Await(ctx, mark, func(e testcluster.Event) bool {
		return e.Event == "back" && e.Node == leader
	}); err != nil {
		return err
	}
	close(s.leaderBack)
	if err := s.await(ctx, int64(s.keys)*3/4); err != nil {
		return err
	}
	mark = c.Mark()
	for _, n := range c.Nodes() {
		if err := c.Kill(n.ID); err != nil {
			return fmt.Errorf("kill node %d: %w", n.ID, err)
		}
	}
	fmt.Fprintf(s.out, "killed all nodes after %d writes\n", s.acknowledged.Load())
	for _, n := range c.Nodes() {
		if _, err := c.Await(ctx, mark, func(e testcluster.Event) bool {
			return e.Event == "back" && e.Node == n.ID
		}); err != nil {
			return err
		}
	}
	return nil
}

// await returns when count writes have been acknowledged.
func (s *crashTest) await(ctx context.Context, count int64) error {
	tick := time.NewTicker(2 * time.Millisecond)
	defer tick.Stop()
	for s.acknowledged.Load() < count {
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-tick.C:
		}
	}
	return nil
}

// client writes its share of the keys through all nodes in turn. Even-numbered clients use HTTP,
// and the others gRPC.
func (s *crashTest) client(ctx context.Context, c *testcluster.Cluster, number int) error {
	stores, err := s.open(c, number)
	if err != nil {
		return err
	}
	defer closeAll(stores)
	for k := number; k < s.keys; k += s.clients {
		if k >= s.keys/2 {
			select {
			case <-s.leaderBack:
			case <-ctx.Done():
				return context.Cause(ctx)
			}
		}
		if err := s.write(ctx, stores, k); err != nil {
			return err
		}
	}
	return nil
}

func (s *crashTest) open(c *testcluster.Cluster, number int) ([]testcluster.Store, error) {
	var stores []testcluster.Store
	for _, n := range c.Nodes() {
		if number%2 == 0 {
			stores = append(stores, testcluster.HTTP(n.HTTP))
			continue
		}
		store, err := testcluster.GRPC(n.GRPC)
		if err != nil {
			closeAll(stores)
			return nil, err
		}
		stores = append(stores, store)
	}
	return stores, nil
}

func closeAll(stores []testcluster.Store) {
	for _, store := range stores {
		store.Close()
	}
}

func key(k int) string { return fmt.Sprintf("crashtest/%06d", k) }

// write writes key number k, and retries until an attempt is acknowledged or the run times out. It
// has no limit on attempts, since their number depends only on how quickly killed nodes restart.
// Each attempt writes a distinct value and goes to the next node.
func (s *crashTest) write(ctx context.Context, stores []testcluster.Store, k int) error {
	w := &s.writes[k]
	for attempt := 0; ; attempt++ {
		value := fmt.Sprintf("value %d of key %d", attempt, k)
		outcome, err := put(ctx, stores[(k+attempt)%len(stores)], key(k), value)
		switch outcome {
		case testcluster.Done:
			w.acknowledged = value
			s.acknowledged.Add(1)
			return nil
		case testcluster.Refused:
			s.refused.Add(1)
		default:
			s.unknown.Add(1)
			w.possible = append(w.possible, value)
		}
		if !wait.For(ctx, retryDelay) {
			return fmt.Errorf("key %d is not written yet, the last attempt said %w: %w", k, err, context.Cause(ctx))
		}
	}
}

func put(ctx context.Context, store testcluster.Store, key, value string) (testcluster.Outcome, error) {
	ctx, cancel := context.WithTimeout(ctx, writeTimeout)
	defer cancel()
	return store.Put(ctx, key, value)
}

// readThroughAll reads every key through every node, and checks the values against the recorded
// writes.
func (s *crashTest) readThroughAll(ctx context.Context, c *testcluster.Cluster) error {
	begun := time.Now()
	var group sync.WaitGroup
	failures := make(chan error, 2*len(c.Nodes()))
	for i, n := range c.Nodes() {
		store := testcluster.HTTP(n.HTTP)
		if i%2 == 1 {
			var err error
			if store, err = testcluster.GRPC(n.GRPC); err != nil {
				return err
			}
		}
		group.Go(func() {
			defer store.Close()
			if err := s.readAll(ctx, store); err != nil {
				failures <- fmt.Errorf("through node %d: %w", n.ID, err)
			}
		})
	}
	group.Wait()
	close(failures)
	var all []error
	for err := range failures {
		all = append(all, err)
	}
	if len(all) == 0 {
		fmt.Fprintf(s.out, "read %d keys through each of %d nodes in %v: all there\n",
			s.keys, s.nodes, time.Since(begun).Round(time.Millisecond))
	}
	return errors.Join(all...)
}

func (s *crashTest) readAll(ctx context.Context, store testcluster.Store) error {
	var (
		group sync.WaitGroup
		once  sync.Once
		first error
	)
	for r := range readers {
		group.Go(func() {
			for k := r; k < s.keys && ctx.Err() == nil; k += readers {
				if err := s.readOne(ctx, store, k); err != nil {
					once.Do(func() { first = err })
					return
				}
			}
		})
	}
	group.Wait()
	return errors.Join(first, ctx.Err())
}

// readOne reads key number k and checks its value against the recorded writes. It retries after an
// error, since a node may not know its leader yet, but never after a response.
func (s *crashTest) readOne(ctx context.Context, store testcluster.Store, k int) error {
	for {
		value, found, err := store.Get(ctx, key(k))
		if err == nil {
			return s.writes[k].check(k, value, found)
		}
		if !wait.For(ctx, retryDelay) {
			return fmt.Errorf("key %d can't be read: %w", k, errors.Join(err, ctx.Err()))
		}
	}
}

// check verifies the result of reading key number k, given as value and found. It returns an error
// if an acknowledged write is lost, or if the value is neither the acknowledged one nor that of a
// write with an unknown outcome.
func (w keyWrites) check(k int, value string, found bool) error {
	if !found {
		if w.acknowledged != "" {
			return fmt.Errorf("key %d is lost: %q was acknowledged", k, w.acknowledged)
		}
		return nil
	}
	if w.acknowledged != "" && value == w.acknowledged {
		return nil
	}
	for _, possible := range w.possible {
		if value == possible {
			return nil
		}
	}
	return fmt.Errorf("key %d is %q, which no client wrote: %q was acknowledged and %q are possible",
		k, value, w.acknowledged, w.possible)
}
