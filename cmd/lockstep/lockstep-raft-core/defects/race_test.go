//go:build race

package defects

import (
	"os"
	"os/exec"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The applier skips a no-op by writing lastAppliedIdx under the read lock (raft/applier.go:54), and
// ReadOnly reads it under the same (raft/raft.go:246). A child process runs the race, because the
// detector's report fails the test that causes it.
func TestNoOpRace(t *testing.T) {
	if os.Getenv("NO_OP_RACE_CHILD") != "" {
		withLeader(func(t *testing.T, c []*node) {
			// A second reply would take the write lock, and so order the accesses.
			c[2].isolated.Store(true)
			for range 10 {
				c[0].Submit(nil)
				for range 20 {
					time.Sleep(time.Millisecond)
					c[0].read()
				}
			}
		}, never, never)(t)
		return
	}
	child := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestNoOpRace$")
	child.Env = append(os.Environ(), "NO_OP_RACE_CHILD=1", "GORACE=halt_on_error=1")
	report, err := child.CombinedOutput()
	require.Error(t, err)
	for _, want := range []string{"DATA RACE", "raft/applier.go:54", "raft/raft.go:246"} {
		require.Contains(t, string(report), want)
	}
}
