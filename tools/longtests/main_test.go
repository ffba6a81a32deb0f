package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func longTestsOf(t *testing.T, source string) ([]string, error) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "a_test.go"), []byte("package a\n"+source), 0o600))
	return longTests(dir)
}

func TestLongTestsAreFoundThroughDeclarations(t *testing.T) {
	tests, err := longTestsOf(t, `
		func TestDirect(t *testing.T) { t.Run("a", func(t *testing.T) { short.Skip(t, "") }) }
		func TestFunction(t *testing.T) { first() }
		func TestMethod(t *testing.T) { newGroup().size() }
		func TestVariable(t *testing.T) { steps[0](t) }
		func TestProperty(t *testing.T) { t.Run("a", rapid.MakeCheck(nil)) }
		func TestScripts(t *testing.T) { testscript.Run(t, p) }
		func FuzzPage(f *testing.F) { pagetest.Start(f) }
		func TestBrief(t *testing.T) { newGroup().first(); short.SkipRace(t, "") }

		func first() { second() }
		func second() { first(); testing.Short() }
		func (group) size() int { return short.Pick(1, 2) }
		var steps = []func(*testing.T){func(t *testing.T) { rapid.Check(t, nil) }}`)
	require.NoError(t, err)
	require.Equal(t, []string{
		"FuzzPage", "TestDirect", "TestFunction", "TestMethod", "TestProperty", "TestScripts", "TestVariable",
	}, tests)
}

func TestALengthForTheEntirePackageIsRefused(t *testing.T) {
	_, err := longTestsOf(t, "func TestMain(m *testing.M) { seeds = short.Pick(1, 2) }")
	require.ErrorContains(t, err, "TestMain or init depends on the length")
}
