package server

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/form"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
)

func transaction(t testing.TB, text string) *kvpb.Transaction {
	parsed, err := form.ParseTxn([]byte(text))
	require.NoError(t, err)
	return parsed
}

func TestTransactionsOverGRPC(t *testing.T) {
	g := start(t, nil)
	g.node.write("a", "1")
	client, ctx := kvpb.NewKVClient(g.dial()), context.Background()
	q := &kvpb.TxnRequest{
		Transaction: transaction(t, "if value a = 1; then put a 2; get a; put b 1; delete prefix c; else get a"),
	}
	q.Transaction.Success[0].GetPut().Previous = true
	r, err := client.Txn(ctx, q)
	require.NoError(t, err)
	require.True(t, r.Succeeded)
	require.EqualValues(t, 2, r.Revision)
	require.EqualValues(t, 2, r.Changed)
	require.Len(t, r.Results, 4)
	require.Equal(t, "1", string(r.Results[0].GetPut().Previous.Value))
	require.Equal(t, "2", string(r.Results[1].GetRange().Items[0].Value), "a read sees the writes before it")
	require.Zero(t, r.Results[3].GetDelete().Deleted)

	r, err = client.Txn(ctx, q)
	require.NoError(t, err)
	require.False(t, r.Succeeded)
	require.EqualValues(t, 2, r.Revision, "it changed nothing")
	require.Equal(t, "2", string(r.Results[0].GetRange().Items[0].Value))
}

func TestTransactionsThatAreRefused(t *testing.T) {
	g := start(t, nil)
	client, ctx := kvpb.NewKVClient(g.dial()), context.Background()
	many := &kvpb.Transaction{}
	for i := range kv.TxnOperationsLimit + 1 {
		many.Success = append(many.Success, transaction(t, fmt.Sprintf("then put k%d v", i)).Success...)
	}
	deep := &kvpb.Transaction{}
	for range 500 {
		deep = &kvpb.Transaction{
			Success: []*kvpb.TxnOperation{{Operation: &kvpb.TxnOperation_Transaction{Transaction: deep}}},
		}
	}
	for _, test := range []struct {
		q      *kvpb.TxnRequest
		reason string
		says   string
	}{
		{&kvpb.TxnRequest{Transaction: many}, "TXN_TOO_LARGE", "(kv.txn-operations-max)"},
		{&kvpb.TxnRequest{Transaction: deep}, "TXN_TOO_LARGE", "(kv.txn-operations-max)"},
		{&kvpb.TxnRequest{Transaction: transaction(t, "then put a 1; put a 2")}, "INVALID",
			`key "a" is written by two operations`},
		{&kvpb.TxnRequest{Transaction: &kvpb.Transaction{Success: []*kvpb.TxnOperation{{}}}}, "INVALID",
			"success[0].kind: unknown kind of operation"},
		{&kvpb.TxnRequest{Transaction: &kvpb.Transaction{Compares: []*kvpb.Compare{{Key: []byte("a"), Target: 256}}}},
			"INVALID", "unknown target"},
		{&kvpb.TxnRequest{Transaction: transaction(t, "then put a 1"), Session: 1}, "INVALID", ""},
		{&kvpb.TxnRequest{Transaction: transaction(t, "then put a 1"), Session: 9, Sequence: 1}, "SESSION_EXPIRED", ""},
	} {
		_, err := client.Txn(ctx, test.q)
		require.ErrorContains(t, err, test.says)
		require.Equal(t, test.reason, status.Convert(err).Details()[0].(*errdetails.ErrorInfo).Reason, "%v", err)
	}
	require.Zero(t, g.node.machine.Revision())
	require.Zero(t, g.Admission.Bytes().Used())
}

// A transaction that took effect is never refused for what it read.
func TestLargeReadsAreUnavailable(t *testing.T) {
	g := start(t, nil)
	for i := range 5 {
		g.node.write(fmt.Sprint("k", i), strings.Repeat("v", 1<<20-1000))
	}
	r, err := kvpb.NewKVClient(g.dial()).Txn(context.Background(),
		&kvpb.TxnRequest{Transaction: transaction(t, "then put a 1; list k")})
	require.NoError(t, err)
	require.True(t, r.Succeeded)
	require.True(t, r.ReadsUnavailable)
	require.EqualValues(t, 1, r.Changed)
	require.EqualValues(t, 6, r.Revision)
}

// Every key that a transaction might read or write, in either branch, has to be the caller's.
func TestTransactionsStayWithinTheCallersPrefix(t *testing.T) {
	g := start(t, func(o *Options) { o.Access = newAccessList(t) })
	g.node.write("b/1", "secret")
	client := kvpb.NewKVClient(g.dial())
	as := func(token string) context.Context {
		return metadata.AppendToOutgoingContext(context.Background(), "authorization", "Bearer "+token)
	}
	nested := func(text string) *kvpb.Transaction {
		return &kvpb.Transaction{
			Failure: []*kvpb.TxnOperation{
				{Operation: &kvpb.TxnOperation_Transaction{Transaction: transaction(t, text)}},
			},
		}
	}
	for _, text := range []string{"if exists b/1; then get a/1", "if value b/1 < x; then put a/1 v", "then get b/1",
		"then list a", `then list ""`, "then put b/1 v", "then delete prefix a", "then get a/1; else delete b/1",
		`if absent a/1; then get a/1; else list b/`} {
		for _, one := range []*kvpb.Transaction{transaction(t, text), nested(text)} {
			_, err := client.Txn(as(writerToken), &kvpb.TxnRequest{Transaction: one})
			require.Equal(t, codes.PermissionDenied, status.Code(err), text)
		}
		r, body := g.send("POST /txn", "Authorization: Bearer "+writerToken, text)
		require.Equal(t, 403, r.StatusCode, text)
		require.NotContains(t, body, "secret")
	}
	_, err := client.Txn(as(writerToken),
		&kvpb.TxnRequest{
			Transaction: transaction(t, "if absent a/1; then put a/1 v; delete prefix a/tmp/; else list a/"),
		})
	require.NoError(t, err)
	_, err = client.Txn(as(readerToken), &kvpb.TxnRequest{Transaction: transaction(t, "then get b/1")})
	require.NoError(t, err)
	_, err = client.Txn(as(readerToken), &kvpb.TxnRequest{Transaction: transaction(t, "then get b/1; else put b/1 v")})
	require.Equal(t, codes.PermissionDenied, status.Code(err))
	r, _ := g.send("DELETE /keys?prefix=b/", "Authorization: Bearer "+writerToken, "-")
	require.Equal(t, 403, r.StatusCode)
	// a history is one for all keys
	for token, allowed := range map[string]bool{writerToken: false, partToken: false, adminToken: true} {
		_, err := client.Compact(as(token), &kvpb.CompactRequest{})
		require.Equal(t, allowed, err == nil, "%v", err)
	}
	item, _, found := g.node.machine.Get([]byte("b/1"))
	require.True(t, found)
	require.Equal(t, "secret", string(item.Value))
}

func TestTransactionsOverHTTP(t *testing.T) {
	g := start(t, nil)
	r, body := g.send("POST /txn", "",
		`{"compares":[{"key":"a"}],"success":[{"put":{"key":"a","value":"1"}},{"put":{"key_base64":"/w==","value":"2"}}]}`)
	require.Equal(t, 200, r.StatusCode, body)
	require.Equal(t, `{"succeeded":true,"revision":1,"changed":2,"results":[{"put":{}},{"put":{}}]}`+"\n", body)
	require.Equal(t, "1", r.Header.Get("Lockstep-Revision"))
	r, body = g.send("POST /txn", "", "if absent a\nthen put a 1\nelse get a")
	require.Equal(t, 200, r.StatusCode, body)
	require.Contains(t, body,
		`"succeeded":false,"revision":1,"changed":0,"results":[{"range":{"count":1,"more":false,"keys":[{"key":"a","value":"1"`)
	r, body = g.send("POST /txn", "", "if absent a\nthen put")
	require.Equal(t, "line 2, column 9: the key is missing", problemOf(t, r, body).Detail)
	r, body = g.send("DELETE /keys?prefix=a", "", "-")
	require.Equal(t, "{\"revision\":2,\"deleted\":1}\n", body)
	require.Equal(t, 200, r.StatusCode)
	r, _ = g.send("POST /txn", "Sec-Fetch-Site: cross-site", "then put a 1")
	require.Equal(t, 403, r.StatusCode, "a page sends this without asking")
	r, body = g.send("POST /txn", "", "then put a "+strings.Repeat("x", 5<<20))
	require.Equal(t, "TXN_TOO_LARGE", problemOf(t, r, body).Reason)
}

// A write that a client or proxy repeats takes effect once, and gets the first result.
func TestRequestKeys(t *testing.T) {
	g := start(t, nil)
	const key = "Lockstep-Request-Key: 5f0c"
	for range 2 {
		r, body := g.send("PUT /v1/lock", key+"\nIf-None-Match: *", "alice")
		require.Equal(t, 201, r.StatusCode, body)
		require.Equal(t, `"1"`, r.Header.Get("ETag"))
	}
	r, body := g.send("PUT /v1/lock", key+"\nIf-None-Match: *", "bob")
	require.Equal(t, 409, r.StatusCode)
	require.Equal(t, "REQUEST_KEY_REUSED", problemOf(t, r, body).Reason)
	for _, headers := range []string{
		key + "\n" + inSession, key + "\n" + key,
		"Lockstep-Request-Key:", "Lockstep-Request-Key: " + strings.Repeat("k", 129),
	} {
		r, body := g.send("PUT /v1/lock", headers, "alice")
		require.Equal(t, 400, r.StatusCode, "%s: %s", headers, body)
	}
	client := kvpb.NewKVClient(g.dial())
	ctx := metadata.AppendToOutgoingContext(context.Background(), "lockstep-request-key", "6a")
	for range 2 {
		r, err := client.Txn(ctx, &kvpb.TxnRequest{
			Transaction: transaction(t, "if absent n; then put n 1; else put n 2"),
		})
		require.NoError(t, err)
		require.True(t, r.Succeeded)
		require.EqualValues(t, 2, r.Revision)
	}
	_, err := client.Put(ctx, &kvpb.PutRequest{Key: []byte("n"), Value: []byte("3")})
	require.Equal(t, codes.FailedPrecondition, status.Code(err))
	_, err = client.Put(ctx, &kvpb.PutRequest{Key: []byte("n"), Value: []byte("3"), Session: 1, Sequence: 1})
	require.ErrorContains(t, err, "outside of sessions")
	ctx = metadata.AppendToOutgoingContext(context.Background(), "lockstep-request-key", "7")
	for range 2 {
		r, err := client.Delete(ctx, &kvpb.DeleteRequest{Key: []byte("n")})
		require.NoError(t, err)
		require.True(t, r.Existed)
	}
}

func TestCompact(t *testing.T) {
	g := start(t, nil)
	client, ctx := kvpb.NewKVClient(g.dial()), context.Background()
	r, err := client.Compact(ctx, &kvpb.CompactRequest{})
	require.NoError(t, err)
	require.Zero(t, r.OldestRevision, "there is nothing yet")
	_, err = client.Txn(ctx, &kvpb.TxnRequest{Transaction: transaction(t, "then put a 1")})
	require.NoError(t, err)
	for i := range 4 {
		g.node.write("a", fmt.Sprint(i))
	}
	old := &kvpb.RangeRequest{Key: []byte("a"), Revision: 3}
	page, err := client.Range(ctx, old)
	require.NoError(t, err)
	require.True(t, bytes.Equal([]byte("1"), page.Items[0].Value), "%v", page)
	r, err = client.Compact(ctx, &kvpb.CompactRequest{Revision: 4})
	require.NoError(t, err)
	require.EqualValues(t, 4, r.OldestRevision)
	_, err = client.Range(ctx, old)
	require.Equal(t, codes.OutOfRange, status.Code(err))
	_, err = client.Compact(ctx, &kvpb.CompactRequest{Revision: 99})
	require.Equal(t, codes.OutOfRange, status.Code(err))
	_, body := g.send("POST /compact", "", "-")
	require.Equal(t, "{\"revision\":5,\"oldest_revision\":5}\n", body)
}

// Under load others compact beyond the revision that was the newest when the request came: what it
// asked for is done.
func TestCompactionThatOthersOvertake(t *testing.T) {
	g := start(t, nil)
	client, ctx := kvpb.NewKVClient(g.dial()), context.Background()
	_, err := client.Txn(ctx, &kvpb.TxnRequest{Transaction: transaction(t, "then put a 1")})
	require.NoError(t, err)
	g.node.answerBy(func(r *Request) (cluster.Reply, bool) {
		return cluster.Reply{Outcome: cluster.Done, Result: kv.Result{Status: kv.Compacted, Revision: 7}},
			r.Command.Kind == kv.Compact
	})
	r, err := client.Compact(ctx, &kvpb.CompactRequest{})
	require.NoError(t, err)
	require.EqualValues(t, 7, r.Revision)
	require.EqualValues(t, 1, r.OldestRevision)
	_, err = client.Compact(ctx, &kvpb.CompactRequest{Revision: 1})
	require.Equal(t, codes.OutOfRange, status.Code(err), "who names a revision learns that it is gone")
	a, body := g.send("POST /compact", "", "-")
	require.Equal(t, 200, a.StatusCode)
	require.Equal(t, "{\"revision\":7,\"oldest_revision\":1}\n", body)
	a, _ = g.send("POST /compact?revision=1", "", "-")
	require.Equal(t, 410, a.StatusCode)
}

func TestRefusedRevisionsNameWhatIsReadable(t *testing.T) {
	g := start(t, nil)
	g.send("PUT /v1/a", "", "v")
	g.send("PUT /v1/b", "", "v")
	g.send("POST /compact", "", "-")
	_, body := g.send("POST /txn", "", `{"success":[{"range":{"key":"a","revision":1}}]}`)
	require.Contains(t, body, `"oldest_revision":2`)
	_, body = g.send("POST /compact?revision=9", "", "-")
	require.Contains(t, body, `"newest_revision":2`)
	_, err := g.kv().Compact(background(t), &kvpb.CompactRequest{Revision: 1})
	require.ErrorContains(t, err, "the oldest readable one is 2")
}
