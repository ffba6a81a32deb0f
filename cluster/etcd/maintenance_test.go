package etcd

import (
	"testing"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/lockstepdb/lockstep/kv"
)

// compactingNode writes a key and compacts its history just before each of its next reads.
type compactingNode struct {
	storeNode
	reads int
}

func (n *compactingNode) Range(r *kv.Range) (kv.RangeResult, error) {
	if n.reads > 0 {
		n.reads--
		n.apply(kv.Command{Kind: kv.Put, Key: []byte("k")})
		n.apply(kv.Command{Kind: kv.Compact, Revision: n.machine.Revision()})
	}
	if r.Revision < n.machine.Compacted() {
		s, err := status.New(codes.OutOfRange, "compacted").WithDetails(&errdetails.ErrorInfo{Reason: "COMPACTED"})
		require.NoError(n.t, err)
		return kv.RangeResult{}, s.Err()
	}
	return n.machine.Range(r)
}

func TestAHashOfTheNewestRevisionDoesNotFailAsCompacted(t *testing.T) {
	n := &compactingNode{storeNode: newStoreNode(t)}
	n.apply(kv.Command{Kind: kv.Put, Key: []byte("k")})
	s := maintenanceService{service: &service{node: n}}

	n.reads = deferTriesMax - 1
	overtaken, err := s.HashKV(t.Context(), &pb.HashKVRequest{})
	require.NoError(t, err)
	require.Equal(t, etcdRevision(n.machine.Revision()), overtaken.HashRevision)
	undisturbed, err := s.Hash(t.Context(), &pb.HashRequest{})
	require.NoError(t, err)
	require.Equal(t, undisturbed.Hash, overtaken.Hash)

	n.reads = deferTriesMax
	_, err = s.Hash(t.Context(), &pb.HashRequest{})
	require.ErrorIs(t, err, rpctypes.ErrGRPCRequestTooManyRequests)

	n.reads = 1
	_, err = s.HashKV(t.Context(), &pb.HashKVRequest{Revision: overtaken.HashRevision + deferTriesMax})
	require.ErrorIs(t, Error(err), rpctypes.ErrGRPCCompacted, "a named revision may be compacted")
}

func TestTheEmptyStoreHasNoHashAfterACompaction(t *testing.T) {
	n := newStoreNode(t)
	n.apply(kv.Command{Kind: kv.Put, Key: []byte("k")})
	s := maintenanceService{service: &service{node: n}}
	_, err := s.HashKV(t.Context(), &pb.HashKVRequest{Revision: 1})
	require.NoError(t, err)

	n.apply(kv.Command{Kind: kv.Compact, Revision: 1})
	_, err = s.HashKV(t.Context(), &pb.HashKVRequest{Revision: 1})
	require.ErrorIs(t, Error(err), rpctypes.ErrGRPCCompacted)
}
