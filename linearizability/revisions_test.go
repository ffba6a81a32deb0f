package linearizability

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/stretchr/testify/require"
)

// These are regression histories in which revisions misled the checker. Each file's name begins
// with the correct verdict. The undecided ones are linearizable and must not be reported as
// violations: no result shows which write has the revision that a condition compares with.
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
		require.Equal(t, want, Check(context.Background(), h, Options{}).Verdict.String(), name)
	}
}
