package httpapi

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/stretchr/testify/require"
)

// allProblems has every failure that HTTP reports. Those of the reasons come first.
var allProblems = slices.Concat(service.Failures[1:], []*service.Failure{
	service.FailRateLimited, service.FailMemberResponds, problemRedirect, problemNotFound, problemPath, problemMethod,
	problemLengthRequired, problemCondition, problemValueLength, problemKeyLength, problemCoding, problemHeaders,
	problemInternal,
})

// The URI of every problem type leads directly to an entry of docs/api.md, which states the
// problem's status and effect, and explains it.
func TestProblemTypesAreDocumented(t *testing.T) {
	require.True(t, strings.HasSuffix(problemTypePrefix, "/docs/api.md#"))
	page, err := os.ReadFile(apiPagePath)
	require.NoError(t, err)
	headings := map[string]int{}
	for _, m := range regexp.MustCompile(`(?m)^#+ (.*)$`).FindAllStringSubmatch(string(page), -1) {
		headings[anchor(m[1])]++
	}
	for _, p := range allProblems {
		require.Equal(t, 1, headings[p.Slug], "headings with the anchor #%s", p.Slug)
		effect := "No effect"
		if p.Effect == service.EffectUnknown {
			effect = "The outcome is unknown"
		}
		require.Regexp(t, fmt.Sprintf(`\n### %s\n\nHTTP %d\b.*%s.*\n\n\w`, p.Slug, p.Status, effect), string(page))
	}
}
