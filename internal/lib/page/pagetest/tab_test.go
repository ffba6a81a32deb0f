package pagetest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// A page that does what it should not is found out: otherwise quiet pages would mean nothing.
func TestWhatAPageMayNotDoIsNoticed(t *testing.T) {
	b := Start(t)
	b.Open(t, []byte(
		`<!doctype html><html lang="en"><title>loud</title><body data-ready="yes"><img src="absent.png" alt="">
		<script>console.log("here"); setTimeout(() => { throw new Error("there"); })</script></body></html>`), Laptop, "")
	b.Frame(`await new Promise(done => setTimeout(done, 50))`)
	b.mu.Lock()
	defer b.mu.Unlock()
	all := strings.Join(b.problems, "\n")
	b.problems = nil
	for _, want := range []string{"console: log", "Error: there", "absent.png"} {
		require.Contains(t, all, want)
	}
}
