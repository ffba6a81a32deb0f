package etcdpb

import (
	"context"
	"net"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/status"
)

// echoServer responds to a Range with the requested key.
type echoServer struct{ UnimplementedKVServer }

func (echoServer) Range(_ context.Context, r *RangeRequest) (*RangeResponse, error) {
	kv := &KeyValue{Key: r.GetKey(), ModRevision: 7}
	return &RangeResponse{Header: &ResponseHeader{Revision: 8}, Kvs: []*KeyValue{kv}, Count: 1}, nil
}

// A server and a client that use this package work in one program with etcd's own packages. A
// conflict in protobuf's registry would panic before the test starts.
func TestServerAndClientWorkAlongsideEtcdsPackages(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	server := grpc.NewServer()
	RegisterKVServer(server, echoServer{})
	go server.Serve(l)
	defer server.Stop()
	conn, err := grpc.NewClient(l.Addr().String(), grpc.WithTransportCredentials(insecure.NewCredentials()))
	require.NoError(t, err)
	defer conn.Close()

	for _, client := range []KVClient{NewKVClient(conn), etcdserverpb.NewKVClient(conn)} {
		r, err := client.Range(t.Context(), &RangeRequest{Key: []byte("a")})
		require.NoError(t, err)
		require.EqualValues(t, 8, r.GetHeader().GetRevision())
		require.Equal(t, "a", string(r.Kvs[0].Key))
		require.EqualValues(t, 7, r.Kvs[0].ModRevision)
		_, err = client.Put(t.Context(), &PutRequest{Key: []byte("a")})
		require.Equal(t, codes.Unimplemented, status.Code(err))
	}
}

func TestInterceptorsSeeTheMethodAndMayReplaceTheRequest(t *testing.T) {
	intercept := func(ctx context.Context, _ any, info *grpc.UnaryServerInfo, next grpc.UnaryHandler) (any, error) {
		return next(ctx, &RangeRequest{Key: []byte(info.FullMethod)})
	}
	r, err := KV_ServiceDesc.Methods[0].Handler(echoServer{}, t.Context(), func(any) error { return nil }, intercept)
	require.NoError(t, err)
	require.Equal(t, KV_Range_FullMethodName, string(r.(*RangeResponse).Kvs[0].Key))
}

func TestDescriptorsNameTheService(t *testing.T) {
	require.Equal(t, "etcdserverpb.KV", KV_ServiceDesc.ServiceName)
	require.Equal(t, "/etcdserverpb.KV/DeleteRange", KV_DeleteRange_FullMethodName)
	require.NotNil(t, File_etcd_proto.Services().ByName("KV").Methods().ByName("DeleteRange"))
}
