package kvpb

import (
	"strings"
	"testing"
)

// The bounds select what the three arguments say, and nothing outside of the prefix.
func TestBounds(t *testing.T) {
	words := []string{""}
	for from, length := 0, 0; length < 2; length++ {
		to := len(words)
		for _, word := range words[from:to] {
			for _, letter := range []string{"\x00", "\x01", "\x02", "\xff"} {
				words = append(words, word+letter)
			}
		}
		from = to
	}
	for _, prefix := range words {
		for _, from := range words {
			for _, to := range words {
				key, end := Bounds([]byte(prefix), []byte(from), []byte(to))
				if !strings.HasPrefix(string(key), prefix) && from == "" {
					t.Fatalf("prefix %q to %q begins at %q", prefix, to, key)
				}
				for _, k := range words[1:] {
					want := strings.HasPrefix(k, prefix) && k >= from && (to == "" || k < to)
					got := k >= string(key) && (isOpenEnded(end) || k < string(end))
					if want != got {
						t.Fatalf("prefix %q from %q to %q gives %q to %q: %q is in it: %v",
							prefix, from, to, key, end, k, got)
					}
				}
			}
		}
	}
}
