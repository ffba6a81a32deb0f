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

// The package comment must lead from the name in a failure to the file of its check.
func TestThePackageCommentListsEveryCheck(t *testing.T) {
	doc, err := os.ReadFile("doc.go")
	require.NoError(t, err)
	files, err := filepath.Glob("*.go")
	require.NoError(t, err)
	failure := regexp.MustCompile(`\bw\.fail(?:Bound|Guarantee)?\("([^"]+)"`)
	separator := regexp.MustCompile(`,[\s/]+`)
	for _, file := range files {
		if strings.HasSuffix(file, "_test.go") {
			continue
		}
		start := "The other files"
		if name, ok := strings.CutPrefix(strings.TrimSuffix(file, ".go"), "check_"); ok {
			start = "//\t" + name
		}
		row := regexp.MustCompile(start + ` [^[]*\[([^]]*)]`).FindSubmatch(doc)
		require.NotNil(t, row, "%s has no row", file)
		listed := separator.Split(string(row[1]), -1)
		source, err := os.ReadFile(file)
		require.NoError(t, err)
		for _, match := range failure.FindAllStringSubmatch(string(source), -1) {
			assert.Contains(t, listed, match[1], "a check of %s is not listed", file)
		}
	}
}
