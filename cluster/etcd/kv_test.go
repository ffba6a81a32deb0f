package etcd

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/kv"
)

// refusingNode refuses every proposal with err, and then calls meanwhile.
type refusingNode struct {
	storeNode
	err       error
	meanwhile func()
}

func (refusingNode) Linearize(context.Context) error { return nil }

func (n refusingNode) Propose(context.Context, *kv.Command, int) (cluster.Reply, error) {
	n.meanwhile()
	return cluster.Reply{}, n.err
}

// The store may reach a future revision before the handler sees that the transaction has failed.
func TestAFutureRevisionIsNotReportedAsCompacted(t *testing.T) {
	store := newStoreNode(t)
	n := refusingNode{store, rpctypes.ErrGRPCFutureRev, func() {
		store.apply(kv.Command{Kind: kv.Put, Key: []byte("k")})
	}}
	readAt := func(revision int64) *pb.RequestOp {
		q := &pb.RangeRequest{Key: []byte("k"), Revision: revision}
		return &pb.RequestOp{Request: &pb.RequestOp_RequestRange{RequestRange: q}}
	}
	put := &pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: &pb.PutRequest{Key: []byte("k")}}}
	_, err := kvService{service: &service{node: n}}.Txn(t.Context(),
		&pb.TxnRequest{Success: []*pb.RequestOp{readAt(1), readAt(2), put}})
	require.ErrorIs(t, err, rpctypes.ErrGRPCFutureRev)
}

// A state machine that a snapshot replaces is emptied. A client that hears "lease not found" gives
// up its session.
func TestAReplacedStateDoesNotProveThatALeaseIsMissing(t *testing.T) {
	store := newStoreNode(t)
	store.apply(kv.Command{Kind: kv.GrantLease, Lease: 1, TTLMillis: 60_000})
	n := refusingNode{store, rpctypes.ErrGRPCKeyNotFound, store.machine.Release}
	_, err := kvService{service: &service{node: n}}.Put(t.Context(),
		&pb.PutRequest{Key: []byte("k"), Lease: 1, IgnoreValue: true})
	require.ErrorIs(t, err, rpctypes.ErrGRPCNoLeader)
}

func TestTheEmptyStoreIsReportedAsCompactedInBothBranches(t *testing.T) {
	store := newStoreNode(t)
	store.apply(kv.Command{Kind: kv.Put, Key: []byte("k")})
	store.apply(kv.Command{Kind: kv.Compact, Revision: 1})
	s := kvService{service: &service{node: refusingNode{storeNode: store}}}
	first := &pb.RangeRequest{Key: []byte("k"), Revision: 1}
	read := []*pb.RequestOp{{Request: &pb.RequestOp_RequestRange{RequestRange: first}}}
	absent := []*pb.Compare{{Key: []byte("k"), TargetUnion: &pb.Compare_Version{}}}
	for _, q := range []*pb.TxnRequest{{Success: read}, {Compare: absent, Failure: read}} {
		_, err := s.Txn(t.Context(), q)
		require.ErrorIs(t, Error(err), rpctypes.ErrGRPCCompacted)
	}
}

// With a compaction at the store's first revision, only a read of the empty store is compacted.
func TestAFutureRevisionIsNotMistakenForTheEmptyStore(t *testing.T) {
	store := newStoreNode(t)
	write := func() { store.apply(kv.Command{Kind: kv.Put, Key: []byte("k")}) }
	write()
	store.apply(kv.Command{Kind: kv.Compact, Revision: 1})
	s := kvService{service: &service{node: refusingNode{store, rpctypes.ErrGRPCFutureRev, write}}}
	next := &pb.RangeRequest{Key: []byte("k"), Revision: etcdRevision(2)}
	_, err := s.Txn(t.Context(), &pb.TxnRequest{Success: []*pb.RequestOp{
		{Request: &pb.RequestOp_RequestRange{RequestRange: next}},
		{Request: &pb.RequestOp_RequestPut{RequestPut: &pb.PutRequest{Key: []byte("k")}}},
	}})
	require.ErrorIs(t, err, rpctypes.ErrGRPCFutureRev)
}
