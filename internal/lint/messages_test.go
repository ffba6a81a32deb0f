package lint_test

import (
	"go/ast"
	"go/token"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// needsCheckout matches a relative path of the manual, and a target of the Makefile.
var needsCheckout = regexp.MustCompile("(^|[^/])docs/[a-z/-]+\\.md|`make [a-z]")

// The binary is installed without the repository. A message links to the manual with manual.Dir,
// and says that a target of the Makefile needs a clone.
func TestNoMessageOfTheBinaryAssumesACheckout(t *testing.T) {
	inRoot(t)
	packages := loadPackages(t)
	reached := []string{"cmd/lockstep"}
	for n := 0; n < len(reached); n++ {
		p := packages[reached[n]]
		for _, i := range p.imports {
			if dir, ok := ownDir(i.name); ok && !slices.Contains(reached, dir) {
				reached = append(reached, dir)
			}
		}
		for name, f := range p.files {
			ast.Inspect(f, func(n ast.Node) bool {
				if text, ok := n.(*ast.BasicLit); ok && text.Kind == token.STRING &&
					needsCheckout.MatchString(text.Value) && !strings.Contains(text.Value, "in a clone") {
					t.Errorf("%s: %s assumes a checkout", name, text.Value)
				}
				return true
			})
		}
	}
}
