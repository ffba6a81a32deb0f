package host

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"
)

// etcd's own integration tests rely on these details.
func TestDetailsOfEtcdsResponses(t *testing.T) {
	m := newGroup(t, 1, nil).withEtcd().start().leader()
	c, ctx := m.etcd(), t.Context()

	t.Run("an empty store has a hash", func(t *testing.T) {
		got, err := c.Hash(ctx, &pb.HashRequest{})
		require.NoError(t, err)
		require.NotZero(t, got.Hash)
	})
	t.Run("a new lease has less than its TTL left", func(t *testing.T) {
		granted, err := c.LeaseGrant(ctx, &pb.LeaseGrantRequest{TTL: 900})
		require.NoError(t, err)
		got, err := c.LeaseTimeToLive(ctx, &pb.LeaseTimeToLiveRequest{ID: granted.ID})
		require.NoError(t, err)
		require.Less(t, got.TTL, got.GrantedTTL)
	})
	t.Run("RangeStream sorts by a target as Range does", func(t *testing.T) {
		m.fill("k", 5000, 1) // more than a message holds
		for i := range 3 {
			m.mustPut(fmt.Sprint("a", i), fmt.Sprint(9-i))
		}
		for _, target := range []pb.RangeRequest_SortTarget{pb.RangeRequest_MOD, pb.RangeRequest_VALUE} {
			for _, limit := range []int64{0, 2, 5002, 5003} {
				q := &pb.RangeRequest{Key: []byte("a"), RangeEnd: []byte{0}, SortTarget: target, Limit: limit}
				want, err := c.Range(ctx, q)
				require.NoError(t, err)
				parts, err := receiveAll[pb.RangeStreamResponse](c.RangeStream(ctx, q))
				require.NoError(t, err)
				got := &pb.RangeResponse{}
				for _, part := range parts {
					proto.Merge(got, part.RangeResponse)
				}
				require.True(t, proto.Equal(want, got), "by %v, limit %d", target, limit)
			}
		}
	})
}
