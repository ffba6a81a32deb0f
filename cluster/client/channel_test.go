package client

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"
)

// The last call of a replaced channel may end while the client is being closed. Both close that
// channel. The race is rare, except under `lockstep sim test`.
func TestCloseStopsTheResolverOfAReplacedChannel(t *testing.T) {
	t.Parallel()
	for range 200 {
		lookups := make(chan context.Context, 1)
		c, err := New(Config{
			Addresses: []string{"nodes.example:1"},
			lookup: func(ctx context.Context, _ string) ([]string, error) {
				lookups <- ctx
				<-ctx.Done()
				return nil, ctx.Err()
			},
		})
		require.NoError(t, err)
		n := c.nodeByNumber(0)
		old := n.beginCall()
		old.Connect()
		lookup := <-lookups
		next, err := n.newChannel()
		require.NoError(t, err)
		c.mu.Lock()
		n.replaceChannel(next)
		c.mu.Unlock()

		go old.calls.Done()
		require.NoError(t, c.Close())
		require.Error(t, lookup.Err(), "the resolver is still running")
	}
}
