package lint_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// oddWords are what pages and messages said for the field's own words: report, run, check,
// continue, next to, after, directory, CPU. Only those are here that have no other use in them.
var oddWords = regexp.MustCompile(`(?i)\b(judge[sd]?|judging|nobody|somebody|anybody|everybody|goes on|in place of|beside|came of|come[s]? to|for ever|but for|folders?|ends with \d+)\b`)

// What users read, in pages, help and messages, has one word for one thing.
func TestPlainWords(t *testing.T) {
	require.NoError(t, filepath.WalkDir(".", func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && (d.Name() == "testdata" || d.Name() == "bin" || d.Name() == "reports" || d.Name() == "data" || strings.HasPrefix(d.Name(), ".") && path != "."):
			return filepath.SkipDir
		case strings.HasSuffix(path, ".md"):
			text, err := os.ReadFile(path)
			require.NoError(t, err)
			for i, line := range strings.Split(string(text), "\n") {
				if !strings.HasPrefix(line, "    ") { // an example may show anything
					assert.Empty(t, oddWords.FindString(line), "%s:%d: %s", path, i+1, line)
				}
			}
		case strings.HasSuffix(path, ".go") && !strings.HasSuffix(path, "_test.go") && !strings.HasSuffix(path, ".pb.go"):
			messages(t, path)
		}
		return nil
	}))
}

// messages looks at the strings of a source file.
func messages(t *testing.T, path string) {
	files := token.NewFileSet()
	f, err := parser.ParseFile(files, path, nil, parser.SkipObjectResolution)
	require.NoError(t, err)
	ast.Inspect(f, func(n ast.Node) bool {
		// a path or a name is none
		if l, ok := n.(*ast.BasicLit); ok && l.Kind == token.STRING && strings.Contains(l.Value, " ") {
			assert.Empty(t, oddWords.FindString(l.Value), "%s: %s", files.Position(l.Pos()), l.Value)
		}
		return true
	})
}
