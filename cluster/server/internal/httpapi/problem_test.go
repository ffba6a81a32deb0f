package httpapi

import (
	"fmt"
	"os"
	"testing"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/stretchr/testify/require"
)

// The URI of every problem type leads to a heading of the API's documentation, below which its
// status is stated.
func TestProblemTypesAreDocumented(t *testing.T) {
	text, err := os.ReadFile("../../../../docs/api.md")
	require.NoError(t, err)
	all := []*service.Failure{problemRedirect, service.FailInvalid, problemNotFound, problemPath, problemMethod,
		problemLengthRequired, problemCondition, problemValueLength, problemKeyLength, problemCoding, problemHeaders,
		problemInternal}
	all = append(all, allFailures...)
	for _, p := range all {
		require.Contains(t, string(text), fmt.Sprintf("\n#### %s\n%d. ", p.Slug, p.Status), "docs/api.md")
	}
}

var allFailures = append([]*service.Failure{service.FailRateLimited}, service.Failures[1:]...)
