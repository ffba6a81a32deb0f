package grpcapi

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

// However many watch the health, the node is looked at as often as for one.
func TestWatchersOfHealthShareOneLook(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var looks, woken atomic.Int64
		var ready atomic.Bool
		r := &readinessMonitor{isReady: func() bool { looks.Add(1); return ready.Load() }}
		done := make(chan struct{})
		for range 1000 {
			r.subscribe()
			_, changed := r.check()
			go func() {
				<-changed
				woken.Add(1)
				r.unsubscribe()
				done <- struct{}{}
			}()
		}
		looks.Store(0)
		time.Sleep(100 * healthInterval)
		require.InDelta(t, 100, looks.Load(), 1)
		require.Zero(t, woken.Load())
		ready.Store(true)
		for range 1000 {
			<-done
		}
		looks.Store(0)
		time.Sleep(100 * healthInterval)
		require.Zero(t, looks.Load(), "there is none left")
	})
}
