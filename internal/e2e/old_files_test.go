package e2e

import (
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/chaos/faults"
)

// runRelease runs a command of any release, which must succeed, and returns its standard output.
func runRelease(t *testing.T, binary string, args ...string) []byte {
	t.Helper()
	var errs strings.Builder
	c := exec.CommandContext(within(t), binary, args...)
	c.Stderr = &errs
	out, err := c.Output()
	require.NoError(t, err, "%v: %s%s", args, out, errs.String())
	return out
}

// The backups, histories and plans that each release writes still open. The upgrade tests cover its
// directories, with their logs and snapshots.
func TestFilesOfEarlierReleasesOpen(t *testing.T) {
	long(t)
	for _, commit := range []string{firstRelease, secondRelease, thirdRelease} {
		old := buildRelease(t, commit)
		t.Run(commit[:7], func(t *testing.T) {
			t.Parallel()
			m := newMixed(t)
			file := func(name ...string) string { return filepath.Join(m.dir, filepath.Join(name...)) }

			runRelease(t, old, "sim", "--seed", "1", "--out", file("old"))
			runRelease(t, binary, "check", file("old", "1", "history.jsonl"))
			runRelease(t, binary, "sim", "--plan", file("old", "1", "plan.yaml"), "--out", file("new"))
			// The plan of chaos has every kind of fault. It is only decoded.
			_, err := faults.Decode(runRelease(t, old, "chaos", "plan", "--seed", "1", "--for", "10m"))
			require.NoError(t, err)

			for id := 1; id <= 3; id++ {
				m.run(id, old)
			}
			m.put(1, "k", "v")
			runRelease(t, old, "backup", file("backup"), "--endpoint", m.grpc(1))
			for id := 1; id <= 3; id++ {
				m.stop(id)
				require.NoError(t, os.RemoveAll(file(strconv.Itoa(id))))
				runRelease(t, binary, append([]string{"restore", file("backup")}, m.settings(id)...)...)
			}
			for id := 1; id <= 3; id++ {
				m.run(id, binary)
			}
			m.has("k", "v", 1, 2, 3)
		})
	}
}
