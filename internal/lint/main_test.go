// Package lint_test checks the project's rules that no compiler knows: which package may import
// which, that the core is deterministic, that exported names stay, and that docs and comments
// follow the house style.
package lint_test

import (
	"log"
	"os"
	"testing"
)

// TestMain runs the tests in the repository's root, since all of them name files relative to it.
func TestMain(m *testing.M) {
	if err := os.Chdir("../.."); err != nil {
		log.Fatal(err)
	}
	m.Run()
}
