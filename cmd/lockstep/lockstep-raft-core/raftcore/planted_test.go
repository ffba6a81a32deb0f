package raftcore

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/internal/testutil/short"
	"github.com/lockstepdb/lockstep/sim/bugs"
)

// Each planted bug removes a guard, and the test of the same name must then fail. The guard
// lost-snapshot is not in this package, so only seeds test it.
func TestPlantedBugsFailTheTestsOfTheirGuards(t *testing.T) {
	short.Skip(t, "compiles mutants")
	planted, err := bugs.Find([]string{
		"journal", "stale-read", "unsynced-leader", "uncompared-commit", "mislabelled-snapshot", "half-quorum",
		"unbounded-append", "backward-hint", "no-tail", "no-quorum-check", "no-op-race", "full-encoding",
	})
	require.NoError(t, err)
	for _, b := range planted {
		t.Run(b.Name, func(t *testing.T) {
			t.Parallel()
			test := "(?i)TestGuard" + strings.ReplaceAll(b.Name, "-", "")
			run := exec.Command("go", "test", "-vet=off", "-overlay", writeOverlay(t, b), "-run", test)
			output, err := run.CombinedOutput()
			require.Error(t, err)
			require.Regexp(t, "--- FAIL: "+test, string(output))
		})
	}
}

// writeOverlay returns a file for go's -overlay, with the edits of a bug to this package.
func writeOverlay(t *testing.T, b bugs.Bug) string {
	dir, replace := t.TempDir(), map[string]string{}
	require.NoError(t, os.CopyFS(dir, os.DirFS(".")))
	for _, e := range b.Edits {
		if _, name, here := strings.Cut(e.File, "/raftcore/"); here {
			replace[name] = filepath.Join(dir, name)
			text, err := os.ReadFile(replace[name])
			require.NoError(t, err)
			edited := strings.Replace(string(text), e.Old, e.New, 1)
			require.NoError(t, os.WriteFile(replace[name], []byte(edited), 0o644))
		}
	}
	text, err := json.Marshal(map[string]any{"Replace": replace})
	require.NoError(t, err)
	file := filepath.Join(dir, "overlay.json")
	require.NoError(t, os.WriteFile(file, text, 0o644))
	return file
}
