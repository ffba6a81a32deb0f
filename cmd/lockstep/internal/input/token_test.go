package input

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestToken(t *testing.T) {
	for _, text := range []string{
		"lockstep_a-B", "lockstep_a-B\r\n", "\ufefflockstep_a-B\n", " \"lockstep_a-B\" ", "Bearer lockstep_a-B",
		"'bearer  lockstep_a-B'\n", "\ufeff\"lockstep_a-B\"\r\n",
		"\xff\xfel\x00o\x00c\x00k\x00s\x00t\x00e\x00p\x00_\x00a\x00-\x00B\x00\r\x00\n\x00",
	} {
		token, err := Token(text)
		require.NoError(t, err, "%q", text)
		require.Equal(t, "lockstep_a-B", token, "%q", text)
	}
	token, err := Token(" \n")
	require.NoError(t, err)
	require.Empty(t, token)
	for text, why := range map[string]string{
		"secret\nsecret": "more than one line", "secr\u00e9t": "no header can hold", "secret\x00": "no header can hold",
		"secret\tsecret": "no header can hold", strings.Repeat("secret", 1000): "longer than 4096 bytes",
	} {
		_, err := Token(text)
		require.ErrorContains(t, err, why)
		require.NotContains(t, err.Error(), "secr")
	}
}
