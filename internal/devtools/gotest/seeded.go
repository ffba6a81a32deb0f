package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// seededPackage lists the randomized tests of one directory.
type seededPackage struct {
	dir   string
	tests []string
}

// findSeededTests finds the randomized tests below root that take their seed from the package
// testutil/seeds. These are the tests that call rapid.Check or seeds.First, directly or through
// other test functions, in packages that import testutil/seeds.
func findSeededTests(root string) (all []seededPackage, err error) {
	byDir := map[string][]*ast.File{}
	err = eachTestFile(root, func(name string) error {
		f, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		byDir[filepath.Dir(name)] = append(byDir[filepath.Dir(name)], f)
		return err
	})
	for dir, files := range byDir {
		if tests := seededTestsIn(files); len(tests) > 0 && slices.ContainsFunc(files, importsSeeds) {
			all = append(all, seededPackage{filepath.ToSlash(dir), tests})
		}
	}
	slices.SortFunc(all, func(a, b seededPackage) int { return strings.Compare(a.dir, b.dir) })
	return all, err
}

func importsSeeds(f *ast.File) bool {
	return slices.ContainsFunc(f.Imports, func(i *ast.ImportSpec) bool {
		return i.Path.Value == `"`+path.Join(module, "internal/testutil/seeds")+`"`
	})
}

// seededTestsIn returns the names of the randomized tests in the files of one package.
func seededTestsIn(files []*ast.File) (tests []string) {
	draws := map[string]bool{}
	for before := -1; before < len(draws); {
		before = len(draws)
		for _, f := range files {
			for _, d := range f.Decls {
				if fn, ok := d.(*ast.FuncDecl); ok && fn.Body != nil && callsSeeded(fn.Body, draws) {
					draws[fn.Name.Name] = true
				}
			}
		}
	}
	for name := range draws {
		if strings.HasPrefix(name, "Test") {
			tests = append(tests, name)
		}
	}
	slices.Sort(tests)
	return tests
}

// callsSeeded reports whether body calls rapid.Check, seeds.First or a function named in `draws`,
// the set of functions already known to use a seed.
func callsSeeded(body ast.Node, draws map[string]bool) (found bool) {
	ast.Inspect(body, func(n ast.Node) bool {
		call, ok := n.(*ast.CallExpr)
		if !ok {
			return !found
		}
		switch f := call.Fun.(type) {
		case *ast.Ident:
			found = found || draws[f.Name]
		case *ast.SelectorExpr:
			from, _ := f.X.(*ast.Ident)
			found = found || from != nil && (from.Name == "seeds" && f.Sel.Name == "First" ||
				from.Name == "rapid" && f.Sel.Name == "Check")
		}
		return !found
	})
	return found
}

// seededTestArgs returns the arguments that make `go test` run only the given tests.
func seededTestArgs(all []seededPackage) (args []string) {
	var names, dirs []string
	for _, d := range all {
		names, dirs = append(names, d.tests...), append(dirs, "./"+d.dir)
	}
	slices.Sort(names)
	return slices.Concat([]string{"-run", "^(" + strings.Join(slices.Compact(names), "|") + ")$"}, dirs,
		[]string{"-rapid.nofailfile"})
}
