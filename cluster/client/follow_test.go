package client_test

import (
	"context"
	"testing"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/recipes"
	"github.com/stretchr/testify/require"
)

func TestACopySignalsOnlyChanges(t *testing.T) {
	t.Parallel()
	f := client.NewFake(t, 1)
	c, ctx := f.Connect(t), client.Within(t, patience)
	put := func(key string) uint64 {
		r, err := c.Put(ctx, []byte(key), nil)
		require.NoError(t, err)
		return r.Revision
	}
	put("c/1")
	f.BreakStreams(1)
	following, stop := context.WithCancel(ctx)
	copied, err := recipes.Follow(following, c, []byte("c/"))
	require.NoError(t, err)
	// signals reports whether the copy signals a change on its way to the revision of a write.
	signals := func(write func() uint64) bool {
		changed := copied.Changed()
		require.NoError(t, copied.Wait(ctx, write()))
		select {
		case <-changed:
			return true
		default:
			return false
		}
	}
	// While streams break before their first change, the copy advances only by reading all keys.
	compacted := func(key string) func() uint64 {
		return func() uint64 {
			put(key)
			defer f.Compact()
			return put("other")
		}
	}
	require.False(t, signals(compacted("other")))
	require.True(t, signals(compacted("c/1")))

	f.ReportProgress()
	f.BreakStreams(0)
	require.False(t, signals(func() uint64 { return put("other") }))
	require.True(t, signals(func() uint64 { return put("c/1") }))

	changed := copied.Changed()
	stop()
	<-changed
}
