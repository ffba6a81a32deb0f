package bugs

import (
	"fmt"
	"go/ast"
	"slices"
	"strings"
)

// Bug is a planted bug: a set of source edits.
type Bug struct {
	// Name is unique and consists of lower-case words with hyphens. It selects the bug on the
	// command line and names its plan file.
	Name string
	// Title says in one sentence what is wrong.
	Title string
	// Edits change the project's own source, and Raft changes the raft library. A bug has at least
	// one edit.
	Edits []Edit
	Raft  []RaftEdit
	// Twice is set if no single run fails, and the bug shows only as a difference between two runs
	// of one seed.
	Twice bool
	// Seldom is set if the bug needs so many coincidences that missing it does not count as a
	// failure of the simulator.
	Seldom bool
	// unitTest is the package and the name of a test that fails with the bug, if the simulator has
	// no check for it.
	unitTest []string
}

// Edit replaces text in a source file.
type Edit struct {
	// File is relative to the module's root, with slashes.
	File string
	// Old must occur exactly once.
	Old, New string
}

// RaftEdit changes a function of the raft library.
type RaftEdit struct {
	// File is relative to the root of raft's module, with slashes.
	File string
	// Func is the function's name, qualified by its receiver's type: raftLog.maybeCommit.
	Func string
	// New replaces Old, which must occur exactly once in the function. If no text identifies the
	// place, Place finds it in the syntax tree instead, and returns nil if it is missing.
	Old   string
	Place func(*ast.FuncDecl) ast.Node
	New   string
}

// Find returns the bugs with the given names in the order of Bank, or all of Bank if names is
// empty. It also knows the names in bank/nodes and bank/raft-core, whose bugs come last.
func Find(names []string) ([]Bug, error) {
	bugs := Bank()
	if len(names) == 0 {
		return bugs, nil
	}
	bugs = slices.Concat(bugs, nodeBugs(), raftCoreBugs())
	for _, name := range names {
		if !slices.ContainsFunc(bugs, func(b Bug) bool { return b.Name == name }) {
			return nil, fmt.Errorf("no bug is called %q", name)
		}
	}
	return slices.DeleteFunc(bugs, func(b Bug) bool { return !slices.Contains(names, b.Name) }), nil
}

// apply returns the edited source, or an error if Old does not occur exactly once.
func (e *Edit) apply(source string) (string, error) {
	if n := strings.Count(source, e.Old); n != 1 {
		return "", fmt.Errorf("%s: the text to be replaced occurs %d times, not once: %q", e.File, n, e.Old)
	}
	return strings.Replace(source, e.Old, e.New, 1), nil
}
