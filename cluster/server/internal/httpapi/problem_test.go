package httpapi

import (
	"fmt"
	"os"
	"testing"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/stretchr/testify/require"
)

// The URI of every problem type leads to an anchor in docs/api.md. That links to an entry of
// docs/errors.md, which states the problem's status and effect.
func TestProblemTypesAreDocumented(t *testing.T) {
	index, err := os.ReadFile("../../../../docs/api.md")
	require.NoError(t, err)
	entries, err := os.ReadFile("../../../../docs/errors.md")
	require.NoError(t, err)
	all := []*service.Failure{problemRedirect, service.FailInvalid, problemNotFound, problemPath, problemMethod,
		problemLengthRequired, problemCondition, problemValueLength, problemKeyLength, problemCoding, problemHeaders,
		problemInternal}
	all = append(all, allFailures...)
	for _, p := range all {
		row := fmt.Sprintf(`(?m)^\| %d \|.*<a name="%[2]s"></a>\[%[2]s\]\(errors\.md#%[2]s\)`, p.Status, p.Slug)
		require.Regexp(t, row, string(index), "docs/api.md")
		effect := "No effect"
		if p.Effect == service.EffectUnknown {
			effect = "The outcome is unknown"
		}
		entry := fmt.Sprintf(`\n### %s\n\nHTTP %d\b.*%s`, p.Slug, p.Status, effect)
		require.Regexp(t, entry, string(entries), "docs/errors.md")
	}
}

var allFailures = append([]*service.Failure{service.FailRateLimited}, service.Failures[1:]...)
