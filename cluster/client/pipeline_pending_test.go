package client

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A late result must not reach the call that has taken over the slot of its operation.
func TestAReusedSlotHasANewID(t *testing.T) {
	var p pendingCalls
	var first, second call
	p.add(&first)
	p.remove(&first)
	require.Nil(t, p.find(first.id))
	p.add(&second)
	require.Len(t, p.slots, 1)
	require.Nil(t, p.find(first.id))
	require.Same(t, &second, p.find(second.id))
	require.Nil(t, p.find(second.id+1))
	require.Nil(t, p.find(0))
}

// The end of a context ends exactly its calls, whether or not the stream watches it for them.
func TestCallsThatShareAContext(t *testing.T) {
	const callers = 5
	c := connectTo(t, []string{listen(t).Addr().String()}, sessionless, func(c *Config) {
		c.ConnectTimeout, c.Timeout = time.Hour, time.Hour
	})
	c.nodes[0].verified.Store(true) // as before a reconnection
	s := c.nodes[0].currentStream(c.identity.Load())
	sharers := func() int {
		s.mu.Lock()
		defer s.mu.Unlock()
		return s.pending.sharers
	}
	begin := func() (end func()) {
		ctx, cancel := context.WithCancel(t.Context())
		before := pendingOperations(c)
		var calling sync.WaitGroup
		for range callers {
			calling.Go(func() {
				_, err := c.Put(ctx, []byte("k"), nil)
				assert.ErrorIs(t, err, ErrRefused)
				assert.ErrorIs(t, err, context.Canceled)
			})
		}
		require.Eventually(t, func() bool { return pendingOperations(c) == before+callers }, patience, time.Millisecond)
		return func() { cancel(); calling.Wait() }
	}

	endFirst, endSecond := begin(), begin()
	require.Equal(t, callers-1, sharers())
	endFirst()
	require.Equal(t, callers, pendingOperations(c))
	require.Zero(t, sharers())
	endThird := begin()
	require.Equal(t, callers-1, sharers())
	endSecond()
	require.Equal(t, callers, pendingOperations(c))
	endThird()
	require.Zero(t, pendingOperations(c))
	require.Nil(t, s.pending.stopWatching)
}

// Calls begin while their shared context ends, and the node never responds. None may be missed.
func TestASharedContextEndsWhileCallsBegin(t *testing.T) {
	c := connectTo(t, []string{listen(t).Addr().String()}, sessionless, func(c *Config) {
		c.ConnectTimeout, c.Timeout = time.Hour, time.Hour
	})
	for round := range 200 {
		ctx, cancel := context.WithCancel(t.Context())
		var calling sync.WaitGroup
		for i := range 8 {
			if i == round%8 {
				calling.Go(cancel)
			}
			calling.Go(func() {
				_, err := c.Put(ctx, []byte("k"), nil)
				assert.ErrorIs(t, err, context.Canceled)
			})
		}
		calling.Wait()
		cancel()
	}
}
