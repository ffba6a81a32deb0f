package sim

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The table in docs/design.md must lead from the name in a failure to the file of its check.
func TestTheDesignListsEveryCheck(t *testing.T) {
	design, err := os.ReadFile("../docs/design.md")
	require.NoError(t, err)
	_, table, found := strings.Cut(string(design), "## The simulator's checkers\n")
	require.True(t, found)
	table, _, _ = strings.Cut(table, "\n## ")

	files, err := filepath.Glob("*.go")
	require.NoError(t, err)
	failure := regexp.MustCompile(`\bw\.fail\("([^"]+)"`)
	for _, file := range files {
		if strings.HasSuffix(file, "_test.go") {
			continue
		}
		listed := table
		if strings.HasPrefix(file, "check_") {
			_, listed, found = strings.Cut(table, "| `"+file+"` |")
			assert.True(t, found, "%s has no row", file)
			listed, _, _ = strings.Cut(listed, "\n")
		}
		source, err := os.ReadFile(file)
		require.NoError(t, err)
		for _, match := range failure.FindAllStringSubmatch(string(source), -1) {
			assert.True(t, strings.Contains(listed, "`"+match[1]+"`"), "%s: check %q is not listed", file, match[1])
		}
	}
}
