package raftcore

import (
	"os/exec"
	"path/filepath"
	"slices"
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
	for i := range planted { // edits of other packages would only make them compile again
		planted[i].Edits = slices.DeleteFunc(planted[i].Edits, func(e bugs.Edit) bool {
			return !strings.Contains(e.File, "/raftcore/")
		})
	}
	root, err := filepath.Abs("../../../..")
	require.NoError(t, err)
	mutants, err := bugs.BuildTests(t.Context(), planted, root, ".", t.TempDir())
	require.NoError(t, err)
	for _, b := range planted {
		t.Run(b.Name, func(t *testing.T) {
			t.Parallel()
			mutant, err := mutants.Activate(t.Context(), &b)
			require.NoError(t, err)
			test := "(?i)TestGuard" + strings.ReplaceAll(b.Name, "-", "")
			run := exec.Command(mutant.Binary, "-test.run", test)
			run.Env = append(run.Environ(), mutant.Env...)
			output, err := run.CombinedOutput()
			require.Error(t, err)
			require.Regexp(t, "--- FAIL: "+test, string(output))
		})
	}
}
