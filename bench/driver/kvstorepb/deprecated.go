package kvstorepb

import "google.golang.org/protobuf/reflect/protoreflect"

// File_kvstore_proto is the descriptor of kvstore.proto.
//
// Deprecated: Use File_lockstep_bench_driver_kvstorepb_kvstore_proto.
var File_kvstore_proto protoreflect.FileDescriptor

func init() {
	// The generated file's own init may not have run yet. Calling it twice is harmless.
	file_lockstep_bench_driver_kvstorepb_kvstore_proto_init()
	File_kvstore_proto = File_lockstep_bench_driver_kvstorepb_kvstore_proto
}
