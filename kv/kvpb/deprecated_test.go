package kvpb

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestDescriptorsUnderTheirFirstNames(t *testing.T) {
	require.Equal(t, "kv.proto", File_kv_proto.Path()[len("lockstep/kv/kvpb/"):])
	require.NotNil(t, File_command_proto)
}
