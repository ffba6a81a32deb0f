package kvpb

import "google.golang.org/protobuf/reflect/protoreflect"

// File_kv_proto and File_command_proto are the file descriptors under their names in the first
// release.
var File_kv_proto, File_command_proto protoreflect.FileDescriptor

// This init must run after those of the generated files, so this file's name must sort after
// theirs.
func init() {
	File_kv_proto, File_command_proto = File_lockstep_kv_kvpb_kv_proto, File_lockstep_kv_kvpb_command_proto
}
