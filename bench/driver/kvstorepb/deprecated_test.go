package kvstorepb

import (
	"testing"

	"github.com/stretchr/testify/require"
	"google.golang.org/protobuf/reflect/protoregistry"
)

func TestTheDeprecatedDescriptorIsThatOfTheMessages(t *testing.T) {
	require.Same(t, new(GetReq).ProtoReflect().Descriptor().ParentFile(), File_kvstore_proto)
	require.NotNil(t, File_kvstore_proto.Services().ByName("KVStore"))
}

func TestTheMessagesAreRegistered(t *testing.T) {
	require.Equal(t, 1, protoregistry.GlobalFiles.NumFilesByPackage("kv_store_v1"))
	for i := range File_kvstore_proto.Messages().Len() {
		_, err := protoregistry.GlobalTypes.FindMessageByName(File_kvstore_proto.Messages().Get(i).FullName())
		require.NoError(t, err)
	}
}
