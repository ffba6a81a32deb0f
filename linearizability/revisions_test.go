package linearizability

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
	"github.com/stretchr/testify/require"
)

// These are regression histories in which revisions misled the checker. Each file's name begins
// with the correct verdict. The fast checker alone may leave one undecided.
func TestRevisionsThatMisled(t *testing.T) {
	files, err := filepath.Glob("testdata/revisions/*.jsonl")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, name := range files {
		f, err := os.Open(name)
		require.NoError(t, err)
		h, err := history.Read(f)
		require.NoError(t, err, name)
		require.NoError(t, f.Close())
		want, _, _ := strings.Cut(filepath.Base(name), "-")
		verdictOf := func(tiers ...verdict.Tier) string {
			return Check(context.Background(), h, Options{Tiers: tiers}).Verdict.String()
		}
		require.Equal(t, want, verdictOf(), name)
		require.Equal(t, want, verdictOf(verdict.Porcupine), name)
		require.Contains(t, []string{want, "undecided"}, verdictOf(verdict.Witness, verdict.Zones, verdict.Search), name)
	}
}
