// Package etcdpb is the part of etcd's gRPC API that reads and writes single keys.
//
// Its messages are aliases of etcd's own generated code. A generated copy would register the same
// full names in protobuf's global registry, which panics at the start of any program that links
// both.
//
// Deprecated: Use go.etcd.io/etcd/api/v3/etcdserverpb and go.etcd.io/etcd/api/v3/mvccpb.
package etcdpb

import (
	"context"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/grpc"
)

// The messages of the KV service.
type (
	ResponseHeader      = etcdserverpb.ResponseHeader
	KeyValue            = mvccpb.KeyValue
	RangeRequest        = etcdserverpb.RangeRequest
	RangeResponse       = etcdserverpb.RangeResponse
	PutRequest          = etcdserverpb.PutRequest
	PutResponse         = etcdserverpb.PutResponse
	DeleteRangeRequest  = etcdserverpb.DeleteRangeRequest
	DeleteRangeResponse = etcdserverpb.DeleteRangeResponse
)

// A KVServer embeds one of these types, as with any generated gRPC service.
type (
	UnimplementedKVServer = etcdserverpb.UnimplementedKVServer
	UnsafeKVServer        = etcdserverpb.UnsafeKVServer
)

// The full gRPC names of the methods.
const (
	KV_Range_FullMethodName       = etcdserverpb.KV_Range_FullMethodName
	KV_Put_FullMethodName         = etcdserverpb.KV_Put_FullMethodName
	KV_DeleteRange_FullMethodName = etcdserverpb.KV_DeleteRange_FullMethodName
)

// File_etcd_proto is the descriptor of etcd's rpc.proto, which defines the KV service.
var File_etcd_proto = etcdserverpb.File_rpc_proto

// KVClient is the client side of the KV service. It is not an alias, because etcd's interface has
// more methods, which existing implementations of this one lack.
type KVClient interface {
	Range(ctx context.Context, in *RangeRequest, opts ...grpc.CallOption) (*RangeResponse, error)
	Put(ctx context.Context, in *PutRequest, opts ...grpc.CallOption) (*PutResponse, error)
	DeleteRange(ctx context.Context, in *DeleteRangeRequest, opts ...grpc.CallOption) (*DeleteRangeResponse, error)
}

// NewKVClient returns a client that makes its calls on cc.
func NewKVClient(cc grpc.ClientConnInterface) KVClient { return etcdserverpb.NewKVClient(cc) }

// KVServer is the server side of the KV service. Like KVClient, it is not an alias.
type KVServer interface {
	Range(context.Context, *RangeRequest) (*RangeResponse, error)
	Put(context.Context, *PutRequest) (*PutResponse, error)
	DeleteRange(context.Context, *DeleteRangeRequest) (*DeleteRangeResponse, error)
	UnsafeKVServer
}

// RegisterKVServer registers srv as the KV service of s.
func RegisterKVServer(s grpc.ServiceRegistrar, srv KVServer) { s.RegisterService(&KV_ServiceDesc, srv) }

// KV_ServiceDesc describes the three methods of KVServer to a gRPC server.
var KV_ServiceDesc = grpc.ServiceDesc{
	ServiceName: "etcdserverpb.KV",
	HandlerType: (*KVServer)(nil),
	Methods: []grpc.MethodDesc{
		unaryMethod("Range", KVServer.Range),
		unaryMethod("Put", KVServer.Put),
		unaryMethod("DeleteRange", KVServer.DeleteRange),
	},
	Metadata: File_etcd_proto.Path(),
}

// unaryMethod returns the handler that protoc-gen-go-grpc would generate for a method.
func unaryMethod[Q, R any](name string, call func(KVServer, context.Context, *Q) (R, error)) grpc.MethodDesc {
	handle := func(srv any, ctx context.Context, decode func(any) error,
		intercept grpc.UnaryServerInterceptor) (any, error) {
		request := new(Q)
		if err := decode(request); err != nil {
			return nil, err
		}
		handler := func(ctx context.Context, q any) (any, error) { return call(srv.(KVServer), ctx, q.(*Q)) }
		if intercept == nil {
			return handler(ctx, request)
		}
		info := &grpc.UnaryServerInfo{Server: srv, FullMethod: "/etcdserverpb.KV/" + name}
		return intercept(ctx, request, info, handler)
	}
	return grpc.MethodDesc{MethodName: name, Handler: handle}
}
