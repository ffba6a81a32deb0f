package cluster

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The guide in the package comment must name every file, and no file that is gone.
func TestThePackageCommentListsEveryFile(t *testing.T) {
	t.Parallel()
	doc, err := os.ReadFile("doc.go")
	require.NoError(t, err)
	_, guide, found := strings.Cut(string(doc), "// # Files\n")
	require.True(t, found)

	listed := []string{"doc.go"}
	row := regexp.MustCompile(`(?m)^//\t((?:[\w*]+, )*[\w*]+)  `)
	for _, match := range row.FindAllStringSubmatch(guide, -1) {
		for pattern := range strings.SplitSeq(match[1], ", ") {
			files, err := filepath.Glob(pattern + ".go")
			require.NoError(t, err)
			assert.NotEmpty(t, files, "the guide names %s, which matches no file", pattern)
			listed = append(listed, files...)
		}
	}

	files, err := filepath.Glob("*.go")
	require.NoError(t, err)
	for _, file := range files {
		if !strings.HasSuffix(file, "_test.go") {
			assert.True(t, slices.Contains(listed, file), "add %s to the guide in doc.go", file)
		}
	}
}
