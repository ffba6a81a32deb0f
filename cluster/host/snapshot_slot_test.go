package host

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// The disk of a leader may hang while it sends a snapshot. Its successor does not wait for that.
func TestTheSnapshotOfALaterLeaderTakesThePlace(t *testing.T) {
	var i snapshotSlot
	cancelled := make(chan struct{}, 2)
	end, ok := i.acquire(5, func() { cancelled <- struct{}{} })
	require.True(t, ok)
	for _, term := range []uint64{4, 5} {
		_, ok = i.acquire(term, nil)
		require.False(t, ok)
	}
	require.Empty(t, cancelled)
	_, ok = i.acquire(6, nil)
	require.False(t, ok, "the first one does not end: it is this node's disk that hangs")
	go func() {
		<-cancelled
		<-cancelled
		end()
	}()
	end, ok = i.acquire(6, nil)
	require.True(t, ok)
	end()
}
