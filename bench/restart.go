package bench

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/bench/driver"
	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/workload"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

const (
	// outageRate is how many writes a second begin while the leader leaves. They do not wait for each other: workers that all wait for a
	// node that is gone would not notice that another one serves.
	outageRate = 500
	// firstReadEvery is how often another client comes after a restart, firstReadTimeout how long each tries.
	firstReadEvery   = 20 * time.Millisecond
	firstReadTimeout = 2 * time.Second
	// awaitTimeout bounds how long a cluster takes until it is whole again.
	awaitTimeout = 2 * time.Minute
)

// Outages has the leader leave under load, so many times, and returns for each the longest time without an acknowledged write.
// Each round takes length; the leader is there for a fifth of it. told may be nil.
func (s *Subject) Outages(ctx context.Context, length time.Duration, way Way, rounds int, told func(round int, outage time.Duration)) (all []time.Duration, err error) {
	writes := int(outageRate * length.Seconds())
	m := Model{For: length, InFlight: writes, Arrivals: load.Even, Departure: Failover{Way: way, At: length / 5}}.Rate(outageRate)
	for round := range rounds {
		r, err := s.Run(ctx, m, nil)
		if err != nil {
			return all, err
		}
		all = append(all, r.Outage)
		if told != nil {
			told(round, r.Outage)
		}
		if err := s.whole(ctx); err != nil {
			return all, err
		}
	}
	return all, nil
}

// whole waits until all nodes serve again.
func (s *Subject) whole(ctx context.Context) error {
	c, err := s.clusterOf()
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, awaitTimeout)
	defer cancel()
	return c.Await(ctx)
}

// Restarts kills all nodes of a store that was filled, starts them together, and returns for each round the time from the start until
// a key was read by a client that had not been there before.
func (s *Subject) Restarts(ctx context.Context, rounds int, told func(round int, took time.Duration)) (all []time.Duration, err error) {
	for round := range rounds {
		took, err := s.restart(ctx)
		if err != nil {
			return all, err
		}
		all = append(all, took)
		if told != nil {
			told(round, took)
		}
		if err := s.whole(ctx); err != nil {
			return all, err
		}
	}
	return all, nil
}

func (s *Subject) restart(ctx context.Context) (time.Duration, error) {
	c, err := s.clusterOf()
	if err != nil {
		return 0, err
	}
	for node := 1; node <= c.Nodes(); node++ {
		if err := c.Kill(node); err != nil {
			return 0, err
		}
	}
	began := time.Now()
	for node := 1; node <= c.Nodes(); node++ {
		if err := c.Start(node); err != nil {
			return 0, err
		}
	}
	if err := s.firstRead(ctx); err != nil {
		return 0, fmt.Errorf("%s: nothing could be read after a restart: %w", s.Name, err)
	}
	return time.Since(began), nil
}

// firstRead returns when the first client could read. Clients that came too early wait before they try again, so there are always new ones.
func (s *Subject) firstRead(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, awaitTimeout)
	var reading sync.WaitGroup
	defer reading.Wait()
	defer cancel()
	done := make(chan struct{}, 1)
	var last atomic.Pointer[error]
	for {
		reading.Go(func() {
			err := s.readOnce(ctx)
			if err != nil {
				last.Store(&err)
				return
			}
			select {
			case done <- struct{}{}:
			default: // another one was first
			}
		})
		select {
		case <-done:
			return nil
		case <-time.After(firstReadEvery):
		case <-ctx.Done():
			if err := last.Load(); err != nil {
				return *err
			}
			return ctx.Err()
		}
	}
}

// readOnce has a new client read the first key.
func (s *Subject) readOnce(ctx context.Context) error {
	clients, err := s.Driver.Open(s.Store.Addresses(), 1, firstReadTimeout)
	if err != nil {
		return err
	}
	o := s.workload.Writer(0).Write(workload.Step{Kind: history.Get})
	a := clients[0].Do(ctx, &o)
	if a.Outcome == history.Done && !a.Found {
		return errors.Join(errors.New("a key is gone"), driver.Close(clients))
	}
	if a.Outcome != history.Done && a.Err == nil {
		a.Err = errors.New("a read had no result")
	}
	return errors.Join(a.Err, driver.Close(clients))
}
