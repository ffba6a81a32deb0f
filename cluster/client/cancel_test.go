package client

import (
	"context"
	"errors"
	"iter"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var errEmpty = errors.New("the sequence is empty")

// firstError returns the error of the first element of a sequence, or errEmpty.
func firstError[T any](all iter.Seq2[T, error]) error {
	for _, err := range all {
		return err
	}
	return errEmpty
}

// Callers give up at about the moment of the response: sooner after a success, later after a
// failure. gRPC then ends a stream on a goroutine of its own, and the race detector sees whatever
// that shares with the call.
func TestCancellationThatMeetsTheResponse(t *testing.T) {
	const callers, attempts = 4, 200
	_, c := newWatchCluster(t, 1)
	lease, err := c.Grant(within(t, patience), time.Hour)
	require.NoError(t, err)
	key := []byte("k")
	mustPut(t, c, "k") // for the list
	for name, call := range map[string]func(context.Context) error{
		"watch": func(ctx context.Context) error { return firstError(c.WatchBatches(ctx, key)) },
		"list":  func(ctx context.Context) error { return firstError(c.List(ctx, key)) },
		"put":   func(ctx context.Context) error { _, err := c.Put(ctx, key, nil); return err },
		"range": func(ctx context.Context) error { _, err := c.Range(ctx, key); return err },
		"renew": func(ctx context.Context) error { _, err := c.Renew(ctx, lease.ID()); return err },
	} {
		t.Run(name, func(t *testing.T) {
			var calling sync.WaitGroup
			for range callers {
				calling.Go(func() {
					after := time.Millisecond
					for range attempts {
						ctx, cancel := context.WithCancel(t.Context())
						timer := time.AfterFunc(after, cancel)
						err := call(ctx)
						timer.Stop()
						cancel()
						if err == nil {
							after -= after / 8
							continue
						}
						after += after/8 + time.Microsecond
						if !assert.ErrorIs(t, err, context.Canceled) {
							return
						}
					}
				})
			}
			calling.Wait()
			require.NoError(t, call(within(t, patience)), "the client still works")
		})
	}
}
