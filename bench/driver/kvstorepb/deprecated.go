// Package kvstorepb has the gRPC service kv_store_v1.KVStore, and registers its messages globally.
//
// Deprecated: Use the generated code of github.com/shrtyk/kv-store instead. Don't import both.
package kvstorepb

import (
	"github.com/lockstepdb/lockstep/internal/lib/kvstorepb"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoregistry"
)

// The messages, and the types of clients and servers.
type (
	Entry                      = kvstorepb.Entry
	GetReq                     = kvstorepb.GetReq
	GetResp                    = kvstorepb.GetResp
	PutReq                     = kvstorepb.PutReq
	PutResp                    = kvstorepb.PutResp
	DeleteReq                  = kvstorepb.DeleteReq
	DeleteResp                 = kvstorepb.DeleteResp
	KVStoreClient              = kvstorepb.KVStoreClient
	KVStoreServer              = kvstorepb.KVStoreServer
	UnimplementedKVStoreServer = kvstorepb.UnimplementedKVStoreServer
	UnsafeKVStoreServer        = kvstorepb.UnsafeKVStoreServer
)

// The full gRPC names of the methods.
const (
	KVStore_Get_FullMethodName    = kvstorepb.KVStore_Get_FullMethodName
	KVStore_Put_FullMethodName    = kvstorepb.KVStore_Put_FullMethodName
	KVStore_Delete_FullMethodName = kvstorepb.KVStore_Delete_FullMethodName
)

// The descriptors of the service and its file.
var (
	KVStore_ServiceDesc                                = kvstorepb.KVStore_ServiceDesc
	File_kvstore_proto                                 = kvstorepb.File_lockstep_internal_lib_kvstorepb_kvstore_proto
	File_lockstep_bench_driver_kvstorepb_kvstore_proto = File_kvstore_proto
)

// NewKVStoreClient returns a client that uses the connection.
func NewKVStoreClient(c grpc.ClientConnInterface) KVStoreClient { return kvstorepb.NewKVStoreClient(c) }

// RegisterKVStoreServer adds the service to a gRPC server.
func RegisterKVStoreServer(r grpc.ServiceRegistrar, s KVStoreServer) {
	kvstorepb.RegisterKVStoreServer(r, s)
}

// The global registries report a conflict by a panic, so there is no error to check.
func init() {
	protoregistry.GlobalFiles.RegisterFile(File_kvstore_proto)
	messages := []proto.Message{&Entry{}, &GetReq{}, &GetResp{}, &PutReq{}, &PutResp{}, &DeleteReq{}, &DeleteResp{}}
	for _, m := range messages {
		protoregistry.GlobalTypes.RegisterMessage(m.ProtoReflect().Type())
	}
}
