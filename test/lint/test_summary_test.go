package lint_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/internal/testutil/short"
	"github.com/stretchr/testify/require"
)

// The summary of scripts/test.sh decides whether CI passes.
func TestAMissingCheckFailsCI(t *testing.T) {
	inRoot(t)
	if _, err := exec.LookPath("awk"); err != nil {
		t.Skip("awk is not installed; install it to test the summary of the tests")
	}
	file := filepath.Join(t.TempDir(), "allowed-skips")
	require.NoError(t, os.WriteFile(file, []byte("# kv TestB: slow\nkv TestA: slow\n"), 0o600))
	list := "list=" + file
	const event = `{"Action":%q,"Package":"github.com/lockstepdb/lockstep/kv","Test":%q,"Output":%q}` + "\n"
	skip := func(test, reason string) string {
		return fmt.Sprintf(event+event, "output", test, "    a_test.go:1: "+reason+"\n", "skip", test, "")
	}
	const noMatch = `{"Action":"output","Package":"kv","Output":"ok  \tkv\t0.1s [no tests to run]\n"}`
	for _, c := range []struct{ name, variable, events, failure string }{
		{"listed", list, skip("TestA", "slow: pass -slow"), ""},
		{"left to another stage", "mode=short", skip("TestB", short.SkipPrefix), ""},
		{"left by that stage too", "mode=all-plain", skip("TestB", short.SkipPrefix), "kv TestB was skipped"},
		{"left to the run without the detector", "mode=all-race", skip("TestB", short.SkipPrefix), ""},
		{"outside of CI", "list=", skip("TestB", "slow"), ""},
		{"another test", list, skip("TestB", "slow"), "kv TestB was skipped: slow"},
		{"another reason", list, skip("TestA", "needs root"), "kv TestA was skipped: needs root"},
		{"missing list", list + "-gone", skip("TestA", "slow"), "kv TestA was skipped"},
		{"renamed test", list, noMatch, "kv has no test that -run selects"},
		{"race", "races=1", "", "data races"},
	} {
		t.Run(c.name, func(t *testing.T) {
			awk := exec.Command("awk", "-v", list, "-v", c.variable, "-f", "scripts/test-summary.awk")
			awk.Stdin = strings.NewReader(fmt.Sprintf(event, "pass", "TestC", "") + c.events)
			out, err := awk.CombinedOutput()
			require.Equal(t, c.failure == "", err == nil, "%v: %s", err, out)
			require.Contains(t, string(out), c.failure)
		})
	}
}
