package server

import (
	"context"
	"fmt"
	"net/http"
	"testing"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
)

func TestLeasesOnGRPC(t *testing.T) {
	g := start(t, nil)
	ctx := background(t)
	l, c := kvpb.NewLeaseClient(g.dial()), g.kv()
	granted, err := l.Grant(ctx, &kvpb.GrantLeaseRequest{TtlMillis: 10_000})
	require.NoError(t, err)
	require.NotZero(t, granted.Lease)
	require.EqualValues(t, 10_000, granted.TtlMillis)
	_, err = l.Grant(ctx, &kvpb.GrantLeaseRequest{Lease: granted.Lease, TtlMillis: 10_000})
	require.Equal(t, codes.AlreadyExists, status.Code(err))

	_, err = c.Put(ctx, &kvpb.PutRequest{Key: []byte("a"), Value: []byte("v"), Lease: granted.Lease})
	require.NoError(t, err)
	item, err := c.Get(ctx, &kvpb.GetRequest{Key: []byte("a")})
	require.NoError(t, err)
	require.Equal(t, granted.Lease, item.Lease)
	r, err := c.Txn(ctx, &kvpb.TxnRequest{Transaction: &kvpb.Transaction{
		Compares: []*kvpb.Compare{
			{Key: []byte("a"), Target: kvpb.CompareTarget_COMPARE_TARGET_LEASE, Number: granted.Lease},
		},
		Success: []*kvpb.TxnOperation{
			{Operation: &kvpb.TxnOperation_Put{
				Put: &kvpb.TxnPut{Key: []byte("a"), Value: []byte("w"), KeepLease: true},
			}},
			{Operation: &kvpb.TxnOperation_Put{Put: &kvpb.TxnPut{Key: []byte("b"), Lease: granted.Lease}}},
			{Operation: &kvpb.TxnOperation_Range{Range: &kvpb.RangeRequest{Key: []byte("a")}}}}}})
	require.NoError(t, err)
	require.True(t, r.Succeeded)
	require.Equal(t, granted.Lease, r.Results[2].GetRange().Items[0].Lease)

	state, err := l.Get(ctx, &kvpb.GetLeaseRequest{Lease: granted.Lease, KeysLimit: 1})
	require.NoError(t, err)
	require.Equal(t, [][]byte{[]byte("a")}, state.Keys)
	require.EqualValues(t, 2, state.KeyCount)
	state, err = l.Get(ctx, &kvpb.GetLeaseRequest{Lease: granted.Lease, KeysLimit: 1, KeysAfter: []byte("a")})
	require.NoError(t, err)
	require.Equal(t, [][]byte{[]byte("b")}, state.Keys)
	all, err := l.List(ctx, &kvpb.ListLeasesRequest{})
	require.NoError(t, err)
	require.Equal(t, []uint64{granted.Lease}, all.Leases)

	stream, err := l.KeepAlive(ctx)
	require.NoError(t, err)
	for id, lease := range []uint64{granted.Lease, granted.Lease ^ 1} {
		require.NoError(t, stream.Send(&kvpb.KeepAliveRequest{Id: uint64(id), Lease: lease}))
		r, err := stream.Recv()
		require.NoError(t, err)
		require.EqualValues(t, id, r.Id)
		require.Equal(t, lease, r.Lease)
		if id == 0 {
			require.EqualValues(t, 10_000, r.TtlMillis, "%v", r)
		} else {
			require.Equal(t, kvpb.Reason_REASON_LEASE_NOT_FOUND, r.Reason, "one that is gone does not end the stream")
		}
	}
	require.NoError(t, stream.CloseSend())
	p := g.pipeline()
	p.send(&kvpb.Operation{Id: 7, Kind: kvpb.OperationKind_OPERATION_KIND_KEEP_ALIVE, Lease: granted.Lease},
		&kvpb.Operation{Id: 8, Kind: kvpb.OperationKind_OPERATION_KIND_PUT, Key: []byte("c"), Lease: granted.Lease})
	results := p.receive(2)
	require.EqualValues(t, 10_000, results[7].TtlMillis)
	require.Zero(t, results[8].Code)

	revoked, err := l.Revoke(ctx, &kvpb.RevokeLeaseRequest{Lease: granted.Lease})
	require.NoError(t, err)
	require.EqualValues(t, 3, revoked.Deleted)
	item, err = c.Get(ctx, &kvpb.GetRequest{Key: []byte("a")})
	require.NoError(t, err)
	require.False(t, item.Found)
	_, err = l.Revoke(ctx, &kvpb.RevokeLeaseRequest{Lease: granted.Lease})
	require.Equal(t, codes.NotFound, status.Code(err))
}

// A PUT with a ttl makes a lease for its key, the same one however often the request arrives, and
// none if the key is not written.
func TestPutWithTTL(t *testing.T) {
	g := start(t, nil)
	leases := func() int { return g.node.Machine().LeaseCount() }
	r, body := g.send("PUT /v1/a?ttl=10s", "", "v")
	require.Equal(t, http.StatusCreated, r.StatusCode, body)
	lease := r.Header.Get("Lockstep-Lease")
	require.NotEmpty(t, lease)
	r, _ = g.send("GET /v1/a", "", "-")
	require.Equal(t, lease, r.Header.Get("Lockstep-Lease"))
	_, body = g.send("GET /leases/"+lease, "", "-")
	require.Contains(t, body, `"keys":[{"key":"a"}]`)

	r, _ = g.send("PUT /v1/a?ttl=10s", "If-None-Match: *", "w")
	require.Equal(t, http.StatusPreconditionFailed, r.StatusCode)
	eventually(t, "the lease of a key that was not written is gone", func() bool { return leases() == 1 })

	first, _ := g.send("PUT /v1/b?ttl=10s", "Lockstep-Request-Key: k\nIf-None-Match: *", "v")
	second, _ := g.send("PUT /v1/b?ttl=10s", "Lockstep-Request-Key: k\nIf-None-Match: *", "v")
	require.Equal(t, http.StatusCreated, first.StatusCode)
	require.Equal(t, http.StatusCreated, second.StatusCode, "a copy of the request gets the first one's result")
	require.Equal(t, first.Header.Get("Lockstep-Lease"), second.Header.Get("Lockstep-Lease"))
	require.Equal(t, 2, leases())

	r, _ = g.send("PUT /v1/a", "", "v")
	require.Empty(t, r.Header.Get("Lockstep-Lease"), "without a lease the key is attached to none")
	for query, status := range map[string]int{
		"ttl=10": 400, "ttl=-1s": 400, "ttl=100000h": 400, "ttl=10s&lease=5": 400, "lease=0": 400, "lease=x": 400,
		"lease=77": 404, "tll=10s": 400,
	} {
		r, body := g.send("PUT /v1/c?"+query, "", "v")
		require.Equal(t, status, r.StatusCode, "%s: %s", query, body)
	}
}

// Who may not delete a key can't have it deleted by revoking its lease, nor see it as one of a
// lease.
func TestLeasesOfOthers(t *testing.T) {
	g := start(t, func(o *Options) { o.Access = newAccessList(t) })
	l := kvpb.NewLeaseClient(g.dial())
	as := func(token string) context.Context {
		return metadata.AppendToOutgoingContext(background(t), "authorization", "Bearer "+token)
	}
	put := func(key string, lease uint64) {
		g.node.answer(&Request{Kind: Write, Command: kv.Command{Kind: kv.Put, Key: []byte(key), Lease: lease}})
	}
	denied := func(err error) { require.Equal(t, codes.PermissionDenied, status.Code(err), "%v", err) }
	_, err := l.Grant(as(readerToken), &kvpb.GrantLeaseRequest{TtlMillis: 10_000})
	denied(err)
	one, err := l.Grant(as(writerToken), &kvpb.GrantLeaseRequest{TtlMillis: 10_000})
	require.NoError(t, err)
	put("a/k", one.Lease)
	_, err = l.Get(as(writerToken), &kvpb.GetLeaseRequest{Lease: one.Lease, KeysLimit: 10})
	require.NoError(t, err)
	put("b/k", one.Lease)
	_, err = l.Get(as(writerToken), &kvpb.GetLeaseRequest{Lease: one.Lease, KeysLimit: 10})
	denied(err)
	state, err := l.Get(as(writerToken), &kvpb.GetLeaseRequest{Lease: one.Lease})
	require.NoError(t, err, "the time that it has left is no secret")
	require.Zero(t, state.KeyCount, "how many keys others have is")
	_, err = l.List(as(writerToken), &kvpb.ListLeasesRequest{})
	denied(err)
	_, err = l.Revoke(as(writerToken), &kvpb.RevokeLeaseRequest{Lease: one.Lease})
	denied(err)
	r, body := g.send(fmt.Sprint("DELETE /leases/", one.Lease), "Authorization: Bearer "+writerToken, "-")
	require.Equal(t, http.StatusForbidden, r.StatusCode, body)
	stream, err := l.KeepAlive(as(readerToken))
	require.NoError(t, err)
	_, err = stream.Recv()
	denied(err)
	_, err = l.Revoke(as(adminToken), &kvpb.RevokeLeaseRequest{Lease: one.Lease})
	require.NoError(t, err)
	_, err = l.Get(as(adminToken), &kvpb.GetLeaseRequest{Lease: one.Lease})
	require.Equal(t, codes.NotFound, status.Code(err))
}

// A stream of keep-alives returns to the quota of all pipelines only what it has taken.
func TestKeepAlivesBalanceTheirQuota(t *testing.T) {
	g := start(t, nil)
	stream, err := kvpb.NewLeaseClient(g.dial()).KeepAlive(background(t))
	require.NoError(t, err)
	for id := range uint64(3) {
		require.NoError(t, stream.Send(&kvpb.KeepAliveRequest{Id: id, Lease: 1}))
		_, err = stream.Recv()
		require.NoError(t, err)
	}
	eventually(t, "the quota is unused", func() bool { return g.Operations.Usage().Bytes == 0 })
}
