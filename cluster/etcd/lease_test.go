package etcd

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"

	"github.com/lockstepdb/lockstep/kv"
)

// attachingNode attaches a key that the caller may not read, just after it has checked the keys of a lease.
type attachingNode struct{ storeNode }

func (attachingNode) Linearize(context.Context) error   { return nil }
func (attachingNode) Permit(context.Context, any) error { return rpctypes.ErrGRPCPermissionDenied }

func (n attachingNode) MayUse(_ context.Context, lease uint64, _ bool) error {
	n.apply(kv.Command{Kind: kv.Put, Key: []byte("secret"), Lease: lease})
	return nil
}

func TestTheKeysOfALeaseAreCheckedAsReturned(t *testing.T) {
	n := attachingNode{newStoreNode(t)}
	n.apply(kv.Command{Kind: kv.GrantLease, Lease: 1, TTLMillis: 60_000})
	_, err := leaseService{service: &service{node: n}}.LeaseTimeToLive(t.Context(), &pb.LeaseTimeToLiveRequest{ID: 1, Keys: true})
	require.ErrorIs(t, err, rpctypes.ErrGRPCPermissionDenied)
}
