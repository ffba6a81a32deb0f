package e2e

import (
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/chaos/faults"
	"github.com/lockstepdb/lockstep/internal/testutil/short"
)

// The backups, histories and plans that each release writes still open. The upgrade tests cover its
// directories, with their logs and snapshots.
func TestFilesOfEarlierReleasesOpen(t *testing.T) {
	t.Parallel()
	short.Skip(t, "needs earlier releases")
	for _, commit := range []string{firstRelease, secondRelease, thirdRelease, fourthRelease} {
		t.Run(commit[:7], func(t *testing.T) {
			t.Parallel()
			old, m := buildRelease(t, commit), newMixed(t)
			file := func(name ...string) string { return filepath.Join(m.dir, filepath.Join(name...)) }

			mustRun(t, old, "sim", "--seed", "1", "--out", file("old"))
			mustRun(t, binary, "check", file("old", "1", "history.jsonl"))
			mustRun(t, binary, "sim", "--plan", file("old", "1", "plan.yaml"), "--out", file("new"))
			// The plan of chaos has every kind of fault. It is only decoded.
			_, err := faults.Decode([]byte(mustRun(t, old, "chaos", "plan", "--seed", "1", "--for", "10m")))
			require.NoError(t, err)

			m.runAll(old)
			m.put(1, "k", "v")
			mustRun(t, old, "backup", file("backup"), "--endpoint", m.grpc(1))
			for id := 1; id <= 3; id++ {
				m.stop(id)
				require.NoError(t, os.RemoveAll(file(strconv.Itoa(id))))
				mustRun(t, binary, append([]string{"restore", file("backup")}, m.settings(id)...)...)
			}
			m.runAll(binary)
			m.has("k", "v", 1, 2, 3)
		})
	}
}
