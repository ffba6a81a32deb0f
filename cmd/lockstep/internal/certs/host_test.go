package certs

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestHost(t *testing.T) {
	for text, want := range map[string]string{
		"db.example.org": "db.example.org", "*.example.org": "*.example.org", "node_1": "node_1",
		"db.example.org.": "db.example.org", "db:8081": "db", "DB": "DB",
		"https://db.example.org:8081/": "db.example.org", "b\u00fccher.example": "xn--bcher-kva.example",
		"1.example": "1.example", "3com": "3com", "10.0.0.1": "10.0.0.1", "10.0.0.1:8081": "10.0.0.1", "[::1]": "::1",
		"::1": "::1", "[::1]:8081": "::1", "2001:db8::1:5": "2001:db8::1:5", "fe80::1%eth0": "fe80::1",
	} {
		host, err := parseHost(text)
		require.NoError(t, err, text)
		require.Equal(t, want, host, text)
	}
	for _, text := range []string{
		"", ":8081", "10.0.0.0/8", "10.0.0", "10.0.0.256", "8081", "a b", "a..b", ".a", "-a.b", "a.*", "*", "a:http",
		"ftp://a", "http://a/v1", "me@a", "a!", strings.Repeat("a", 64) + ".b", "b." + strings.Repeat("a", 64),
		"b.-a", strings.Repeat("a.", 127) + "a",
	} {
		_, err := parseHost(text)
		require.ErrorContains(t, err, "is no host name or IP address", text)
	}
}
