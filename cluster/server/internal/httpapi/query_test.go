package httpapi

import (
	"net/url"
	"testing"

	"github.com/stretchr/testify/require"
)

// A query that is accepted means what it means to net/url.
func FuzzParseQuery(f *testing.F) {
	for _, seed := range []string{"a=b+c&&d", "prefix='a'", "%zz", "a;b", "=&a==%ff"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, query string) {
		if got, err := parseQuery(query); err == nil {
			want, err := url.ParseQuery(query)
			require.NoError(t, err)
			require.Equal(t, want, got)
		}
	})
}
