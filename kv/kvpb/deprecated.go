package kvpb

import "google.golang.org/protobuf/reflect/protoreflect"

// File_kv_proto and File_command_proto are the descriptors of kv.proto and command.proto.
//
// Deprecated: Use File_lockstep_kv_kvpb_kv_proto and File_lockstep_kv_kvpb_command_proto.
var File_kv_proto, File_command_proto protoreflect.FileDescriptor

func init() {
	// The generated files' own init functions may not have run yet. Calling them twice is harmless.
	file_lockstep_kv_kvpb_command_proto_init()
	file_lockstep_kv_kvpb_kv_proto_init()
	File_kv_proto, File_command_proto = File_lockstep_kv_kvpb_kv_proto, File_lockstep_kv_kvpb_command_proto
}
