package access

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// words are all strings of some letters up to a length.
func words(length int, letters ...string) []string {
	all := []string{""}
	for from := 0; length > 0; length-- {
		to := len(all)
		for _, word := range all[from:to] {
			for _, letter := range letters {
				all = append(all, word+letter)
			}
		}
		from = to
	}
	return all
}

// A range is allowed only if each key that it can have is, and refused only if it can have one that
// is not, or begins outside.
func TestNoRangeReachesOutsideOfThePrefix(t *testing.T) {
	bounds := words(2, "\x00", "\x01", "\xff")
	// so that one lies between any two bounds that leave room
	keys := words(3, "\x00", "\x01", "\x02", "\xfe", "\xff")
	for _, prefix := range bounds {
		g := &Grant{role: Read, prefixes: [][]byte{[]byte(prefix)}}
		for _, key := range bounds[1:] {
			for _, end := range bounds {
				outside := !strings.HasPrefix(key, prefix)
				for _, k := range keys[1:] {
					in := k == key
					if end != "" {
						in = k >= key && (end == "\x00" || k < end)
					}
					outside = outside || in && !strings.HasPrefix(k, prefix)
				}
				if g.AllowsRange(Read, []byte(key), []byte(end)) == outside {
					t.Fatalf("prefix %q, range from %q to %q: allowed is %v", prefix, key, end, outside)
				}
			}
		}
	}
	require.False(t, (&Grant{role: Read, prefixes: [][]byte{nil}}).AllowsRange(Write, []byte("a"), []byte("b")))
	require.False(t, (&Grant{role: Read, prefixes: [][]byte{[]byte("aaa")}}).AllowsRange(Read, []byte{0}, []byte{0}))
}
