package httpapi

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestRootURL(t *testing.T) {
	for _, c := range []struct{ address, requestHost, want string }{
		{"127.0.0.1:8081", "localhost:16901", "https://127.0.0.1:8081/"},
		{"[::1]:8081", "[::1]:16901", "https://[::1]:8081/"},
		{"kv-1.example.org:8081", "127.0.0.1:16901", "https://kv-1.example.org:8081/"},
		{"0.0.0.0:8081", "kv-1.example.org:16901", "https://kv-1.example.org:8081/"},
		{":8081", "kv-1.example.org", "https://kv-1.example.org:8081/"},
		{"[::]:8081", "[2001:db8::1]:16901", "https://[2001:db8::1]:8081/"},
		{"[::]:8081", "[2001:db8::1]", "https://[2001:db8::1]:8081/"},
		{"127.0.0.1:8081", "kv-1.example.org:16901", ""},
		{"localhost:8081", "192.0.2.1:16901", ""},
		{"0.0.0.0:8081", "", ""},
		{"", "localhost", ""},
	} {
		require.Equal(t, c.want, rootURL("https", c.address, c.requestHost), "%+v", c)
	}
}
