package ids

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestParseNode(t *testing.T) {
	for text, want := range map[string]uint64{
		"3": 3, `"3"`: 3, "010": 10, "10": 10, "a": 10, "  1F": 31, "0x10": 16, "node-12": 12,
	} {
		got, err := ParseNode(text)
		require.NoError(t, err, text)
		require.Equal(t, want, got, text)
	}
	for _, text := range []string{"", "0", "-1", "two", "node-a", "0x", "3,", "18446744073709551616"} {
		_, err := ParseNode(text)
		require.ErrorContains(t, err, "is not a node's id", text)
	}
}
