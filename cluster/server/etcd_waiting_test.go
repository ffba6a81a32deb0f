package server

import (
	"sync"
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	etcdpb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

// 70,000 waiting calls took a node beyond a memory limit of 512 MiB.
func TestCallsThatWaitForALeaderCountAgainstTheMemoryOfRequests(t *testing.T) {
	_, g := startWithEtcd(t, func(o *Options) { o.ValueBytesMax, o.InflightBytesMax = 1<<10, 64<<10 })
	client, read := etcdpb.NewKVClient(g.dial()), &etcdpb.TxnRequest{}
	_, err := client.Txn(t.Context(), read)
	require.NoError(t, err)
	waiting := 0
	g.node.answerBy(func(r *Request) (cluster.Reply, bool) {
		if r.WaitForLeader {
			waiting++
		}
		return cluster.Reply{}, false
	})
	g.node.set(func(s *cluster.Status) { s.Role.Leader = 0 })
	g.node.hold(true)
	var calls sync.WaitGroup
	for range 10 {
		calls.Go(func() {
			_, err := client.Txn(t.Context(), read)
			assert.NoError(t, err)
		})
	}
	eventually(t, "all have arrived", func() bool { return g.node.queued() == 10 })
	g.node.hold(false)
	calls.Wait()
	g.node.set(func(*cluster.Status) { assert.Equal(t, 4, waiting) }) // under the node's lock
	require.Zero(t, g.Admission.Bytes().Used())
}
