package host

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
)

func etcdPuts(n int) (ops []*pb.RequestOp) {
	for i := range n {
		put := &pb.PutRequest{Key: fmt.Append(nil, "k", i)}
		ops = append(ops, &pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: put}})
	}
	return ops
}

func TestEtcdTxnThatReadsTheCompactedEmptyStore(t *testing.T) {
	c, ctx := newGroup(t, 1, nil).withEtcd().start().leader().etcd(), t.Context()
	withRead := func(puts int, revision int64) []*pb.RequestOp {
		read := &pb.RangeRequest{Key: []byte("k0"), Revision: revision}
		return append(etcdPuts(puts), &pb.RequestOp{Request: &pb.RequestOp_RequestRange{RequestRange: read}})
	}
	got, err := c.Txn(ctx, &pb.TxnRequest{Success: withRead(1, 1)})
	require.NoError(t, err)
	require.EqualValues(t, 2, got.Header.Revision)

	for _, compacted := range []int64{2, 3} {
		_, err = c.Compact(ctx, &pb.CompactionRequest{Revision: compacted})
		require.NoError(t, err)
		for puts := range 2 {
			for revision, want := range map[int64]error{
				-1: rpctypes.ErrGRPCCompacted, 1: rpctypes.ErrGRPCCompacted, 9: rpctypes.ErrGRPCFutureRev,
			} {
				_, err = c.Txn(ctx, &pb.TxnRequest{Success: withRead(puts, revision), Failure: withRead(puts, 1)})
				require.ErrorIs(t, err, want, "%d puts, revision %d, compacted %d", puts, revision, compacted)
			}
		}
		got, err = c.Txn(ctx, &pb.TxnRequest{Success: withRead(1, compacted), Failure: withRead(1, 1)})
		require.NoError(t, err, "only the branch that is taken counts")
		require.Equal(t, compacted+1, got.Header.Revision, "the refused ones wrote nothing")
	}
}

func TestEtcdTxnOperationsMax(t *testing.T) {
	for _, limit := range []struct{ branch, total, most int }{
		{0, 1024, 128}, {2, 1024, 2}, {4096, 1024, 1024}, {4096, 4096, 4096},
	} {
		m := newGroup(t, 1, func(c *Config) {
			c.Server.EtcdTxnOperationsMax, c.KV.TxnOperationsMax = limit.branch, limit.total
		}).withEtcd().start().leader()
		_, err := m.etcd().Txn(t.Context(), &pb.TxnRequest{Success: etcdPuts(limit.most)})
		require.NoError(t, err, limit)
		_, err = m.etcd().Txn(t.Context(), &pb.TxnRequest{Success: etcdPuts(limit.most + 1)})
		require.ErrorIs(t, err, rpctypes.ErrGRPCTooManyOps, limit)
		require.Contains(t, m.logs.String(), fmt.Sprint("total-max=", limit.total))
	}
}

func TestEtcdListsLeasesByExpiry(t *testing.T) {
	c, ctx := newGroup(t, 1, nil).withEtcd().start().leader().etcd(), t.Context()
	for _, q := range []*pb.LeaseGrantRequest{
		{ID: 1, TTL: 9000}, {ID: 4, TTL: 600}, {ID: 3, TTL: 600}, {ID: 2, TTL: 600},
	} {
		_, err := c.LeaseGrant(ctx, q)
		require.NoError(t, err)
	}
	listed, err := c.LeaseLeases(ctx, &pb.LeaseLeasesRequest{})
	require.NoError(t, err)
	var ids []int64
	for _, l := range listed.Leases {
		ids = append(ids, l.ID)
	}
	require.Equal(t, []int64{4, 3, 2, 1}, ids)
}
