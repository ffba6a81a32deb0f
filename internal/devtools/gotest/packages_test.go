package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// A package on the list that starts a goroutine would be tested without the race detector.
func TestSequentialPackagesStartNoGoroutines(t *testing.T) {
	files := token.NewFileSet()
	for _, pkg := range sequential {
		names, err := filepath.Glob(filepath.Join("../../..", pkg, "*.go"))
		require.NoError(t, err)
		require.NotEmpty(t, names, "%s is no package", pkg)
		for _, name := range names {
			if pkg == "sim" && filepath.Base(name) == "client_user_scheduler.go" {
				continue // only the tests of sim/simtest run it, and they have the race detector
			}
			f, err := parser.ParseFile(files, name, nil, parser.SkipObjectResolution)
			require.NoError(t, err)
			ast.Inspect(f, func(n ast.Node) bool {
				if startsGoroutine(n) {
					t.Errorf("%s starts a goroutine: take %s from the list", files.Position(n.Pos()), pkg)
				}
				return true
			})
		}
	}
}

// A test that is skipped with the race detector and found nowhere without it would never run.
func TestCalculatingTestsExist(t *testing.T) {
	for pkg, tests := range cpuBoundTests {
		found := map[string]bool{}
		require.NoError(t, eachTestFile(filepath.Join("../../..", pkg), func(name string) error {
			f, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
			for _, d := range f.Decls {
				if fn, ok := d.(*ast.FuncDecl); ok && filepath.Base(filepath.Dir(name)) == filepath.Base(pkg) {
					found[fn.Name.Name] = true
				}
			}
			return err
		}))
		for _, test := range tests {
			require.True(t, found[test], "%s has no %s", pkg, test)
		}
	}
	pattern, pkgs := cpuBoundOf([]string{module + "/kv", module + "/linearizability/search"})
	require.Equal(t, "^(TestLongHistoryTakesLinearTimeAndMemory|TestSearchAgreesWithExhaustiveSearch)$", pattern)
	require.Equal(t, []string{module + "/linearizability/search"}, pkgs)
}

func startsGoroutine(n ast.Node) bool {
	if _, ok := n.(*ast.GoStmt); ok {
		return true
	}
	call, ok := n.(*ast.CallExpr)
	if !ok {
		return false
	}
	f, ok := call.Fun.(*ast.SelectorExpr)
	return ok && slices.Contains([]string{"Go", "Parallel", "AfterFunc"}, f.Sel.Name)
}

func TestPackages(t *testing.T) {
	flags, patterns := splitArgs([]string{"-timeout", "15m", "./...", "."})
	require.Equal(t, []string{"-timeout", "15m"}, flags)
	require.Equal(t, []string{"./...", "."}, patterns)
	all, err := listPackages([]string{"../../../kv", "../../../sim/plan", "../../../cluster/host"})
	require.NoError(t, err)
	const module = "github.com/lockstepdb/lockstep/"
	require.Equal(t, []string{module + "cluster/host", module + "kv", module + "sim/plan"}, all, "the slowest begin")
	concurrent, calculating := splitByRace(all)
	require.Equal(t, []string{module + "cluster/host", module + "kv"}, concurrent)
	require.Equal(t, []string{module + "sim/plan"}, calculating)
}
