package kvstorepb

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheDeprecatedDescriptorIsThatOfTheMessages(t *testing.T) {
	require.Same(t, new(GetReq).ProtoReflect().Descriptor().ParentFile(), File_kvstore_proto)
	require.NotNil(t, File_kvstore_proto.Services().ByName("KVStore"))
}
