package server

import (
	"bufio"
	"context"
	"encoding/json"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
)

func (g *testServer) watch(ctx context.Context, q *kvpb.WatchRequest) grpc.ServerStreamingClient[kvpb.WatchResponse] {
	w, err := g.kv().Watch(ctx, q)
	require.NoError(g.t, err)
	return w
}

// next returns the next response.
func next(t *testing.T, w grpc.ServerStreamingClient[kvpb.WatchResponse]) *kvpb.WatchResponse {
	r, err := w.Recv()
	require.NoError(t, err)
	return r
}

// readFinalStatus is how a watch ended, with what the ErrorInfo has besides.
func readFinalStatus(t *testing.T,
	w grpc.ServerStreamingClient[kvpb.WatchResponse]) (codes.Code, string, map[string]string) {
	for {
		_, err := w.Recv()
		if err == nil {
			continue
		}
		for _, d := range status.Convert(err).Details() {
			if info, ok := d.(*errdetails.ErrorInfo); ok {
				return status.Code(err), info.Reason, info.Metadata
			}
		}
		require.Fail(t, "no ErrorInfo", "%v", err)
	}
}

func TestWatchOnGRPC(t *testing.T) {
	g := start(t, nil)
	ctx := background(t)
	w := g.watch(ctx, &kvpb.WatchRequest{Key: []byte("a"), RangeEnd: []byte("b"), Previous: true})
	require.Empty(t, next(t, w).Changes, "the first response says where the watch begins")
	state, err := kvpb.NewClusterClient(g.dial()).Status(ctx, &kvpb.StatusRequest{})
	require.NoError(t, err)
	require.EqualValues(t, 1, state.Watchers)
	g.put("a1", "one")
	first := next(t, w)
	require.Len(t, first.Changes, 1)
	require.Equal(t, "one", string(first.Changes[0].Item.Value))
	require.Nil(t, first.Changes[0].Previous)
	g.put("b", "outside")
	g.put("a1", "two")
	require.Equal(t, "one", string(next(t, w).Changes[0].Previous.Value))
	_, err = g.kv().Delete(ctx, &kvpb.DeleteRequest{Key: []byte("a1")})
	require.NoError(t, err)
	gone := next(t, w)
	require.True(t, gone.Changes[0].Deleted)
	require.Equal(t, gone.Revision, gone.Changes[0].Item.ModRevision)

	again := next(t, g.watch(ctx, &kvpb.WatchRequest{Key: []byte("a1"), Revision: first.Revision + 1}))
	require.Len(t, again.Changes, 2, "from a revision on")
	require.Nil(t, again.Changes[0].Previous, "it was not asked for")

	_, err = g.kv().Compact(ctx, &kvpb.CompactRequest{})
	require.NoError(t, err)
	code, reason, facts := readFinalStatus(t, g.watch(ctx, &kvpb.WatchRequest{Key: []byte("a1"), Revision: 1}))
	require.Equal(t, "OUT_OF_RANGE COMPACTED", service.CodeName(service.OverGRPC, int(code))+" "+reason)
	require.NotEmpty(t, facts["oldest_revision"])

	for _, q := range []*kvpb.WatchRequest{{}, {Key: []byte("a"), NoPuts: true, NoDeletes: true}} {
		_, reason, _ := readFinalStatus(t, g.watch(ctx, q))
		require.Equal(t, "INVALID", reason, "%v", q)
	}
	g.node.set(func(*cluster.Status) { g.node.watch = watch.ErrFull })
	code, reason, _ = readFinalStatus(t, g.watch(ctx, &kvpb.WatchRequest{Key: []byte("a")}))
	require.Equal(t, "RESOURCE_EXHAUSTED WATCHERS_FULL", service.CodeName(service.OverGRPC, int(code))+" "+reason)

	require.NoError(t, g.Stop(ctx), "open watches do not hold up a stop")
	code, reason, facts = readFinalStatus(t, w)
	require.Equal(t, "UNAVAILABLE STOPPING", service.CodeName(service.OverGRPC, int(code))+" "+reason)
	require.NotEmpty(t, facts["resume_revision"])
}

// get begins a request whose response does not end.
func (g *testServer) get(ctx context.Context, target string, headers ...string) (*http.Response, *bufio.Reader) {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+g.http+target, nil)
	require.NoError(g.t, err)
	for _, h := range headers {
		name, value, _ := strings.Cut(h, ": ")
		r.Header.Set(name, value)
	}
	response, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(r)
	require.NoError(g.t, err)
	g.t.Cleanup(func() { response.Body.Close() })
	return response, bufio.NewReader(response.Body)
}

func TestWatchOnHTTP(t *testing.T) {
	g := start(t, nil)
	ctx := background(t)
	r, lines := g.get(ctx, "/watch?prefix=a&previous=true")
	require.Equal(t, 200, r.StatusCode)
	require.Equal(t, "application/x-ndjson", r.Header.Get("Content-Type"))
	line := func(from *bufio.Reader) string {
		text, err := from.ReadString('\n')
		require.NoError(t, err)
		return text
	}
	require.Equal(t, `{"revision":0,"changes":[]}`+"\n", line(lines))
	g.send("POST /txn", "", "then put a1 one; put a2 two; put b three")
	require.Equal(t,
		`{"revision":1,"changes":[{"key":"a1","value":"one","create_revision":1,"mod_revision":1,"version":1},`+
			`{"key":"a2","value":"two","create_revision":1,"mod_revision":1,"version":1}]}`+"\n", line(lines),
		"a transaction is one line")
	g.send("DELETE /v1/a1", "", "")
	require.Equal(t, `{"revision":2,"changes":[{"key":"a1","deleted":true,"mod_revision":2,`+
		`"previous":{"key":"a1","value":"one","create_revision":1,"mod_revision":1,"version":1}}]}`+"\n", line(lines))

	r, events := g.get(ctx, "/watch?key=a1", "Accept: text/event-stream", "Last-Event-ID: 0")
	require.Equal(t, "text/event-stream", r.Header.Get("Content-Type"))
	require.Equal(t, "id: 1\n", line(events))
	require.Equal(t,
		`data: {"revision":1,"changes":[{"key":"a1","value":"one","create_revision":1,"mod_revision":1,"version":1}]}`+
			"\n", line(events))
	require.Equal(t, "\n", line(events))
	require.Equal(t, "id: 2\n", line(events))

	for _, query := range []string{
		"key=a&prefix=b", "key=a&key=b", "key=", "prefix=a&only=some", "prefix=a&revision=0", "prefix=a&limit=1",
	} {
		r, _ := g.send("GET /watch?"+query, "", "-")
		require.Equal(t, 400, r.StatusCode, query)
	}
	require.NoError(t, g.Stop(ctx), "open watches do not hold up a stop")
	var last struct {
		Error struct {
			Reason         string
			ResumeRevision uint64 `json:"resume_revision"`
		}
	}
	require.NoError(t, json.Unmarshal([]byte(line(lines)), &last))
	require.Equal(t, "STOPPING", last.Error.Reason)
	require.EqualValues(t, 3, last.Error.ResumeRevision)
	_, err := lines.ReadByte()
	require.Error(t, err)
}

// Who loses access loses the watches, too, at once and on every transport; those of others go on.
func TestWatchesEndWithAccess(t *testing.T) {
	list, file := newAccessListFile(t)
	g := start(t, func(o *Options) { o.Access = list })
	ctx := background(t)
	as := func(token string) context.Context {
		return metadata.AppendToOutgoingContext(ctx, "authorization", "Bearer "+token)
	}
	_, reason, _ := readFinalStatus(t, g.watch(as(writerToken), &kvpb.WatchRequest{Key: []byte("b")}))
	require.Equal(t, "PERMISSION_DENIED", reason)
	writers, admins := g.watch(as(writerToken), &kvpb.WatchRequest{Key: []byte("a/k")}),
		g.watch(as(adminToken), &kvpb.WatchRequest{Key: []byte("a/k")})
	next(t, writers)
	next(t, admins)
	_, lines := g.get(ctx, "/watch?prefix=a/", "Authorization: Bearer "+writerToken)
	_, err := lines.ReadString('\n')
	require.NoError(t, err)

	text, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(file,
		[]byte(strings.ReplaceAll(string(text), "role: write, prefix: a/", "role: write, prefix: c/")), 0o600))
	require.NoError(t, list.Load())
	_, reason, _ = readFinalStatus(t, writers)
	require.Equal(t, "PERMISSION_DENIED", reason)
	last, err := lines.ReadString('\n')
	require.NoError(t, err)
	require.Contains(t, last, "PERMISSION_DENIED")
	_, err = g.kv().Put(as(adminToken), &kvpb.PutRequest{Key: []byte("a/k"), Value: []byte("v")})
	require.NoError(t, err)
	require.Len(t, next(t, admins).Changes, 1)
}

// A watcher that pauses holds one batch, and gets everything when it reads on.
func TestSlowWatchersKeepTheirConnection(t *testing.T) {
	g := start(t, func(o *Options) { o.BodyTimeout, o.RequestTimeout = waitTimeout, waitTimeout })
	ctx := background(t)
	_, lines := g.get(ctx, "/watch?prefix=a")
	w := g.watch(ctx, &kvpb.WatchRequest{Key: []byte("a"), RangeEnd: []byte("b")})
	next(t, w)
	value := strings.Repeat("v", 1<<20)
	const writes = 16 // more than all buffers on the way have
	for range writes {
		g.node.write("a", value)
	}
	eventually(t, "both are behind", func() bool {
		open, most := g.Watches.Stats()
		return open == 2 && most > 0 && g.Leaving.Usage().Bytes >= 1<<20
	})
	require.Less(t, g.Leaving.Usage().Bytes, int64(3<<20))
	for n := 0; n < writes; {
		n += len(next(t, w).Changes)
	}
	for n := 0; n < writes; {
		text, err := lines.ReadString('\n')
		require.NoError(t, err)
		n += strings.Count(text, `"key"`)
	}
	g.requireNothingHeld()
}
