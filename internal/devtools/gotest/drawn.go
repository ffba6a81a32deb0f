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

// drawn are the tests of a folder that draw their inputs.
type drawn struct {
	dir   string
	tests []string
}

// drawnTests finds the tests that begin at the seeds of package seeds: those of packages that import it, and there the ones that use rapid or
// ask for a seed, themselves or through other functions of the tests.
func drawnTests(root string) (all []drawn, err error) {
	folders := map[string][]*ast.File{}
	err = eachTestFile(root, func(name string) error {
		f, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		folders[filepath.Dir(name)] = append(folders[filepath.Dir(name)], f)
		return err
	})
	for dir, files := range folders {
		if tests := drawing(files); len(tests) > 0 && slices.ContainsFunc(files, importsSeeds) {
			all = append(all, drawn{filepath.ToSlash(dir), tests})
		}
	}
	slices.SortFunc(all, func(a, b drawn) int { return strings.Compare(a.dir, b.dir) })
	return all, err
}

func importsSeeds(f *ast.File) bool {
	return slices.ContainsFunc(f.Imports, func(i *ast.ImportSpec) bool {
		return i.Path.Value == `"`+path.Join(module, "internal/testutil/seeds")+`"`
	})
}

// drawing returns the tests among the functions that draw.
func drawing(files []*ast.File) (tests []string) {
	draws := map[string]bool{}
	for before := -1; before < len(draws); {
		before = len(draws)
		for _, f := range files {
			for _, d := range f.Decls {
				if fn, ok := d.(*ast.FuncDecl); ok && fn.Body != nil && uses(fn.Body, draws) {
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

// uses says whether code calls a function that draws.
func uses(body ast.Node, draws map[string]bool) (found bool) {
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
			found = found || from != nil && (from.Name == "seeds" && f.Sel.Name == "First" || from.Name == "rapid" && f.Sel.Name == "Check")
		}
		return !found
	})
	return found
}

// freshArgs are what `go test` needs to run those tests only.
func freshArgs(all []drawn) (args []string) {
	var names, dirs []string
	for _, d := range all {
		names, dirs = append(names, d.tests...), append(dirs, "./"+d.dir)
	}
	slices.Sort(names)
	return slices.Concat([]string{"-run", "^(" + strings.Join(slices.Compact(names), "|") + ")$"}, dirs, []string{"-rapid.nofailfile"})
}
