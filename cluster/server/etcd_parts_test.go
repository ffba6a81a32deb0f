package server

import (
	"bufio"
	"encoding/json"
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	etcdpb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	"github.com/lockstepdb/lockstep/kv"
)

// manyKeys is more than one response of a node from startWithManyKeys(t, true) may hold.
const manyKeys = 9000

func startWithManyKeys(t *testing.T, smallBudget bool) (*testServer, *grpc.ClientConn) {
	own, etcd := startWithEtcd(t, func(o *Options) {
		if o.BodyTimeout = time.Hour; smallBudget {
			o.SendingBytesMax = 2<<20 + 4*kib
		}
	})
	own.node.grant5()
	for i := range manyKeys {
		own.node.answer(&Request{Kind: Write, Command: kv.Command{
			Kind: kv.Put, Key: fmt.Appendf(nil, "k%04d", i), Value: []byte(strings.Repeat("v", i%50)), Lease: 5,
		}})
	}
	return etcd, etcd.dial(grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(math.MaxInt32)))
}

// Responses whose keys are deferred equal those whose keys are held, by gRPC and as JSON.
func TestDeferredKeysMakeTheSameResponses(t *testing.T) {
	const all = `"key":"aw==","range_end":"bA=="`
	read := func(options string) string { return `{"request_range":{` + all + options + `}}` }
	small, smallConn := startWithManyKeys(t, true)
	_, largeConn := startWithManyKeys(t, false)
	for _, c := range []struct {
		path, method, request string
		q, r                  proto.Message
	}{
		{"kv/range", "KV/Range", `{` + all + `}`, &etcdpb.RangeRequest{}, &etcdpb.RangeResponse{}},
		{"kv/range", "KV/Range", `{` + all + `,"limit":8500,"sort_order":"DESCEND","keys_only":true}`,
			&etcdpb.RangeRequest{}, &etcdpb.RangeResponse{}},
		{"kv/range", "KV/Range", `{` + all + `,"sort_order":"DESCEND","sort_target":"MOD"}`,
			&etcdpb.RangeRequest{}, &etcdpb.RangeResponse{}},
		{"kv/txn", "KV/Txn", `{"success":[` + read(`,"limit":600`) + `,` + read(``) + `,{"request_txn":{"success":[` +
			read(`,"revision":8800`) + `,` + read(`,"count_only":true`) + `]}},` + read(`,"limit":9000`) + `]}`,
			&etcdpb.TxnRequest{}, &etcdpb.TxnResponse{}},
		{"lease/timetolive", "Lease/LeaseTimeToLive", `{"ID":5,"keys":true}`,
			&etcdpb.LeaseTimeToLiveRequest{}, &etcdpb.LeaseTimeToLiveResponse{}},
	} {
		require.NoError(t, protojson.Unmarshal([]byte(c.request), c.q))
		want, got := proto.Clone(c.r), proto.Clone(c.r)
		require.NoError(t, largeConn.Invoke(background(t), "/etcdserverpb."+c.method, c.q, want))
		require.Greater(t, proto.Size(want), 6*8500)
		require.NoError(t, smallConn.Invoke(background(t), "/etcdserverpb."+c.method, c.q, got))
		require.True(t, proto.Equal(want, got), c.request)
		_, text := post(t, "POST", "http://"+small.grpcAddr+"/v3/"+c.path, strings.NewReader(c.request))
		require.NoError(t, protojson.Unmarshal([]byte(text), got))
		require.True(t, proto.Equal(want, got), "as JSON: "+c.request)
	}

	sorted := new(etcdpb.TxnRequest)
	require.NoError(t, protojson.Unmarshal([]byte(`{"success":[`+read(`,"sort_target":"MOD"`)+`]}`), sorted))
	_, err := etcdpb.NewKVClient(smallConn).Txn(background(t), sorted)
	require.Equal(t, codes.ResourceExhausted, status.Code(err))
	require.ErrorContains(t, err, "read them in pages")
	small.requireNothingHeld()
}

// Deferred keys that have changed are lost in a compaction. Their client gets no wrong byte.
func TestACompactionEndsAResponseOfDeferredKeys(t *testing.T) {
	etcd, _ := startWithManyKeys(t, true)
	c := etcd.dialRaw(t, window(1000))
	c.request(1, etcdRangeMethod, &etcdpb.RangeRequest{Key: []byte("k"), RangeEnd: []byte("l")})
	c.untilData()
	require.Less(t, etcd.Leaving.Usage().Bytes, int64(manyKeys*64))
	etcd.node.write("k8999", "new")
	etcd.node.answer(&Request{Kind: Write, Command: kv.Command{Kind: kv.Compact, Revision: manyKeys + 1}})
	require.NoError(t, c.WriteWindowUpdate(0, 1<<30))
	require.NoError(t, c.WriteWindowUpdate(1, 1<<30))
	for {
		frame, err := c.ReadFrame()
		if err != nil {
			break
		}
		if data, ok := frame.(interface{ Data() []byte }); ok {
			require.NotContains(t, string(data.Data()), "\x00\x00\x00\x00")
		}
		require.False(t, frame.Header().Flags.Has(1) && frame.Header().StreamID == 1, "the response is complete")
	}
	etcd.requireNothingHeld()
}

func TestTheGatewaySendsADeferredRevisionAsOneLine(t *testing.T) {
	smallBudget := func(o *Options) { o.BodyTimeout, o.SendingBytesMax = time.Hour, 2<<20+4*kib }
	overEachProtocol(t, false, smallBudget, func(t *testing.T, g *gatewayClient) {
		lines := bufio.NewReader(g.open("POST /v3/watch", `{"create_request":{"key":"YQ==","range_end":"eg=="}}`).Body)
		_, err := lines.ReadString('\n') // the watch was created
		require.NoError(t, err)
		value := strings.Repeat("v", 1<<20) // fills a batch
		g.node.answer(&Request{Kind: Write, Command: kv.Command{Kind: kv.Transaction, Txn: &kv.Txn{Then: []kv.Op{
			{Kind: kv.OpPut, Key: []byte("a"), Value: []byte(value)},
			{Kind: kv.OpPut, Key: []byte("b"), Value: []byte(value)},
		}}}})
		line, err := lines.ReadBytes('\n')
		require.NoError(t, err)
		var r struct{ Result json.RawMessage }
		require.NoError(t, json.Unmarshal(line, &r))
		require.Equal(t, 2, strings.Count(string(r.Result), toBase64(value)))
	})
}
