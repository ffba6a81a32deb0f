package workload

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

// firstVerifierClient is the client number, in the history, of the first client for the final
// reads.
const firstVerifierClient = 10_001

// Verify does the final reads, and records them in the history. It reads every key on which a write
// was attempted: once linearizably and, if the store claims stale reads, once from each node's
// local state. It returns the number of reads, and an error if a key could not be read before ctx
// was done.
func (l *Load) Verify(ctx context.Context) (read int, err error) {
	keys := l.Keys()
	clients := make([]driver.Client, 0, len(l.o.Driver.Ways()))
	for _, way := range l.o.Driver.Ways() {
		c, err := l.o.Driver.Open(way, l.o.Addresses)
		if err != nil {
			return 0, err
		}
		defer c.Close()
		clients = append(clients, c)
	}
	reads := len(keys)
	if l.o.Driver.Claims().Stale {
		reads += len(keys) * len(l.o.Addresses)
	}
	var mu sync.Mutex
	var reading sync.WaitGroup
	next := 0
	for i := range verifyWorkers {
		reading.Go(func() {
			for {
				mu.Lock()
				at := next
				next++
				failed := err != nil
				mu.Unlock()
				if at >= reads || failed {
					return
				}
				e := l.finalRead(ctx, clients[i%len(clients)], int32(firstVerifierClient+i), keys[at%len(keys)], at/len(keys))
				mu.Lock()
				if e == nil {
					read++
				} else if err == nil {
					err = e
				}
				mu.Unlock()
			}
		})
	}
	reading.Wait()
	return read, err
}

// finalRead retries a read until it succeeds. The read is linearizable if slot is 0, and otherwise
// a stale read from that node.
func (l *Load) finalRead(ctx context.Context, c driver.Client, client int32, key string, slot int) error {
	o := history.Operation{Client: client, Kind: history.Get, Key: key, Stale: slot > 0}
	for {
		attempt, cancel := context.WithTimeout(ctx, verifyTimeout)
		call := l.o.Recorder.Invoke(o)
		r, err := c.Do(attempt, o, slot)
		cancel()
		if e := l.o.Recorder.Return(call, r); e != nil {
			return e
		}
		if r.Outcome == history.Done {
			return nil
		}
		if ctx.Err() != nil {
			return fmt.Errorf("final read of %s: %w", key, errors.Join(ctx.Err(), err))
		}
	}
}

// Clean deletes every key on which a write was attempted, on a best-effort basis. The deletes are
// not recorded.
func (l *Load) Clean(ctx context.Context) {
	c, err := l.o.Driver.Open(l.o.Driver.Ways()[0], l.o.Addresses)
	if err != nil {
		return
	}
	defer c.Close()
	var deleting sync.WaitGroup
	keys := l.Keys()
	for i := range verifyWorkers {
		deleting.Go(func() {
			for at := i; at < len(keys) && ctx.Err() == nil; at += verifyWorkers {
				attempt, cancel := context.WithTimeout(ctx, verifyTimeout)
				// A leftover key is harmless.
				_, _ = c.Do(attempt, history.Operation{Kind: history.Delete, Key: keys[at]}, 0)
				cancel()
			}
		})
	}
	deleting.Wait()
}
