package server

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
	etcdpb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"golang.org/x/net/http2"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	grpcgzip "google.golang.org/grpc/encoding/gzip"
	healthpb "google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/status"
)

func TestMessageOfManyTinyOperations(t *testing.T) {
	g := start(t, nil)
	p := g.pipeline()
	ops := make([]*kvpb.Operation, 4*4096+1)
	for i := range ops {
		ops[i] = &kvpb.Operation{}
	}
	require.NoError(t, p.Send(&kvpb.PipelineRequest{Operations: ops}))
	_, err := p.Recv()
	require.Equal(t, codes.Internal, status.Code(err))
	require.ErrorContains(t, err, "far more than the 4096 operations")
	require.Zero(t, g.Admission.Bytes().Used())
}

// gzipped is a compressed gRPC message with its prefix.
func gzipped(b []byte) []byte {
	var out bytes.Buffer
	w := gzip.NewWriter(&out)
	w.Write(b)
	w.Close()
	return append(binary.BigEndian.AppendUint32([]byte{1}, uint32(out.Len())), out.Bytes()...)
}

var withGzip = grpc.WithDefaultCallOptions(grpc.UseCompressor(grpcgzip.Name))

func TestClientsMayCompress(t *testing.T) {
	own, etcd := startWithEtcd(t, nil)
	conn, ctx := own.dial(withGzip), background(t)
	kv := kvpb.NewKVClient(conn)
	for _, value := range [][]byte{nil, []byte("v"), bytes.Repeat([]byte("v"), 1<<20)} {
		_, err := kv.Put(ctx, &kvpb.PutRequest{Key: []byte("k"), Value: value})
		require.NoError(t, err)
		got, err := etcdpb.NewKVClient(etcd.dial(withGzip)).Range(ctx, &etcdpb.RangeRequest{Key: []byte("k")})
		require.NoError(t, err)
		require.Equal(t, value, got.Kvs[0].Value)

		p, err := kv.Pipeline(ctx)
		require.NoError(t, err)
		put := &kvpb.Operation{Id: 1, Kind: opPut, Key: []byte("k"), Value: value}
		require.NoError(t, p.Send(&kvpb.PipelineRequest{Operations: []*kvpb.Operation{put}}))
		r, err := p.Recv()
		require.NoError(t, err)
		require.Zero(t, r.Results[0].Reason)
	}
	_, err := healthpb.NewHealthClient(conn).Check(ctx,
		&healthpb.HealthCheckRequest{Service: kvpb.KV_ServiceDesc.ServiceName})
	require.NoError(t, err)
	own.requireNothingHeld()
}

func TestCompressedMessagesKeepTheBounds(t *testing.T) {
	g := start(t, func(o *Options) { o.Access = newAccessList(t) })
	conn := g.dial(withGzip)
	health, q := healthpb.NewHealthClient(conn), &healthpb.HealthCheckRequest{Service: strings.Repeat("a", 3<<20)}
	_, err := health.Check(contextWithToken(t, ""), q)
	require.ErrorContains(t, err, "at most 4096 bytes")
	watch, err := health.Watch(contextWithToken(t, ""), q)
	require.NoError(t, err)
	_, err = watch.Recv()
	require.ErrorContains(t, err, "at most 4096 bytes")

	_, err = kvpb.NewKVClient(conn).Put(contextWithToken(t, adminToken),
		&kvpb.PutRequest{Key: []byte("k"), Value: make([]byte, 5<<20)})
	require.Equal(t, codes.ResourceExhausted, status.Code(err))
	changes, err := kvpb.NewKVClient(conn).Watch(contextWithToken(t, readerToken),
		&kvpb.WatchRequest{Key: make([]byte, 3<<20)})
	require.NoError(t, err)
	_, err = changes.Recv()
	require.ErrorContains(t, err, "a message of this method has at most")

	c := g.dialRaw(t, plain)
	understated := gzipped(make([]byte, 3<<20))
	binary.LittleEndian.PutUint32(understated[len(understated)-4:], 10)
	c.call(1, "/grpc.health.v1.Health/Check", "grpc-encoding", "gzip")
	require.NoError(t, c.WriteData(1, true, understated))
	require.Equal(t, codes.Internal, c.readStatuses(1)[1].code)
}

// Only so many of the calls that grow when they are decoded are in progress. The others wait.
func TestDecodedMessagesShareABudget(t *testing.T) {
	g := start(t, func(o *Options) { o.ReceivingBytesMax, o.RequestTimeout = 8<<20, waitTimeout })
	g.node.hold(true)
	c := g.dialRaw(t, plain)
	put := gzipped(message(&kvpb.PutRequest{Key: []byte("k"), Value: make([]byte, 1<<20)})[messagePrefixBytes:])
	const calls = 20
	for i := range uint32(calls) {
		c.call(2*i+1, putMethod, "grpc-encoding", "gzip")
		require.NoError(t, c.WriteData(2*i+1, true, put))
	}
	eventually(t, "calls wait", func() bool { return g.node.queued() == 3 && g.Arriving.Usage().Waiting == calls-3 })
	g.node.hold(false)
	for _, e := range c.readStatuses(calls) {
		require.Equal(t, codes.OK, e.code)
	}
	g.requireNothingHeld()
}

// The bounds on responses count the bytes that were encoded, so those must be what is sent.
func TestResponsesAreNotCompressed(t *testing.T) {
	g := start(t, nil)
	g.node.write("k", strings.Repeat("v", 10_000))
	c := g.dialRaw(t, plain)
	c.call(1, "/lockstep.kv.v1.KV/Get", "grpc-encoding", "gzip", "grpc-accept-encoding", "gzip")
	require.NoError(t, c.WriteData(1, true, gzipped(message(&kvpb.GetRequest{Key: []byte("k")})[messagePrefixBytes:])))
	require.True(t, c.until(func(f http2.Frame) bool {
		data, ok := f.(*http2.DataFrame)
		if ok {
			require.Zero(t, data.Data()[0], "the flag of a compressed message")
		}
		return ok
	}))
}
