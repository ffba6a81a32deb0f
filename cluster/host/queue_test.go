package host

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/replica"
)

// On a node whose CPUs all have work, each yield lasts a time slice, in which a request comes.
func TestGatherEndsOnABusyNode(t *testing.T) {
	q := newQueue(65536)
	q.open(func() bool { return true })
	q.admit(replica.Request{Kind: replica.Read})
	yields := 0
	q.gather(func() {
		yields++
		time.Sleep(gatherTimeMax) // the time slice
		q.admit(replica.Request{Kind: replica.Read})
	})
	require.Equal(t, 1, yields)
}

func TestATickDoesNotWaitForRequests(t *testing.T) {
	q, turns := newQueue(65536), 0
	q.open(func() bool { turns++; return true })
	q.admit(replica.Request{Kind: replica.Read})
	q.tick()
	require.Equal(t, 1, turns)
}
