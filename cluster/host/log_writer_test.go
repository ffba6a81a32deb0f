package host

import (
	"fmt"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

func TestAFollowerServesWhileItsSyncIsHeld(t *testing.T) {
	g := newGroup(t, 3, nil).withEtcd()
	gates := g.withHangingDisks()
	m := g.startStable().follower()
	m.mustPut("k", "before")
	m.get("k")
	eventually(t, "the leader replicates to it", func() bool {
		s := g.leader().host.Status()
		for _, p := range s.Peers {
			if p.ID == m.id {
				return p.State == "replicate" && p.Match == s.Commit
			}
		}
		return false
	})
	c, key := m.etcd(), []byte("k")
	watch, err := c.Watch(t.Context())
	require.NoError(t, err)
	require.NoError(t, watch.Send(&pb.WatchRequest{
		RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: &pb.WatchCreateRequest{Key: key}},
	}))
	_, err = watch.Recv()
	require.NoError(t, err)

	gates[m.id].Lock()
	release := sync.OnceFunc(gates[m.id].Unlock)
	defer release()
	durable := g.leader().host.Status().Commit
	const writes = 100 // each is an append message of its own
	for i := range writes {
		m.mustPut("k", fmt.Sprint(i))
		value, _ := m.get("k")
		require.Equal(t, fmt.Sprint(i), value)
	}
	ctx := testContext(t)
	lease, err := c.LeaseGrant(ctx, &pb.LeaseGrantRequest{TTL: 600})
	require.NoError(t, err)
	_, err = c.Put(ctx, &pb.PutRequest{Key: key, Value: []byte("last"), Lease: lease.ID})
	require.NoError(t, err)
	ttl, err := c.LeaseTimeToLive(ctx, &pb.LeaseTimeToLiveRequest{ID: lease.ID, Keys: true})
	require.NoError(t, err)
	require.Equal(t, [][]byte{key}, ttl.Keys)
	all := &pb.RangeRequest{Key: key, RangeEnd: []byte("l")}
	got, err := c.Range(ctx, all)
	require.NoError(t, err)
	require.Equal(t, "last", string(got.Kvs[0].Value))
	txn, err := c.Txn(ctx, &pb.TxnRequest{
		Success: []*pb.RequestOp{{Request: &pb.RequestOp_RequestRange{RequestRange: all}}},
	})
	require.NoError(t, err)
	require.Equal(t, "last", string(txn.Responses[0].GetResponseRange().Kvs[0].Value))
	for last := ""; last != "last"; {
		r, err := watch.Recv()
		require.NoError(t, err)
		for _, e := range r.Events {
			last = string(e.Kv.Value)
		}
	}
	require.Less(t, m.host.Status().LastIndex, durable+writes, "its disk has none of that")

	release()
	eventually(t, "its log catches up", func() bool { return m.host.Status().LastIndex > durable+writes })
	require.Zero(t, m.host.Status().Snapshot, "without a snapshot")
}
