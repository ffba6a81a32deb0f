package main

import (
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func exampleTests(t *testing.T) []*test {
	tests, err := findTests(fstest.MapFS{
		"a_test.go": {Data: []byte(
			"func TestMain(m *testing.M) {}\nfunc TestA(t *testing.T) {}\nfunc TestAB(t *testing.T) {}")},
		"dir/b_test.go": {Data: []byte("func TestB(t *testing.T) {}")},
	})
	require.NoError(t, err)
	require.Len(t, tests, 3)
	return tests
}

func TestBadListsAreRefused(t *testing.T) {
	for text, want := range map[string]string{
		`[{outcome: failed, reason: r, tests: [a_test.go:TestC]}]`:              "there is no test",
		`[{outcome: left out, reason: r, tests: [di]}]`:                         "there is no test",
		`[{outcome: left out, reason: r, tests: [a_test.go:TestA/sub]}]`:        "there is no test",
		`[{outcome: failed, reason: r, tests: [dir, dir/b_test.go:TestB]}]`:     "listed twice",
		`[{outcome: failed, tests: [dir]}]`:                                     "need a reason",
		`[{outcome: sometimes fails, reason: r, tests: [a_test.go:TestA/sub]}]`: "need a reason",
	} {
		_, err := readExceptions([]byte(text), exampleTests(t))
		assert.ErrorContains(t, err, want, text)
	}
}

func TestOutputIsComparedWithTheList(t *testing.T) {
	const xFails = "--- FAIL: TestA (0s)\n    --- FAIL: TestA/x (0s)\n"
	for _, c := range []struct {
		printed    string
		succeeded  bool
		unexpected int
	}{
		{xFails + "FAIL\n", false, 0},
		{"--- PASS: TestA (0s)\nPASS\n", true, 1},
		{"--- PASS: TestA (0s)\n    --- SKIP: TestA/x (0s)\nPASS\n", true, 1},
		{xFails + "    --- FAIL: TestA/y (0s)\nFAIL\n", false, 1},
		{xFails + "panic: the later subtests do not run\n", false, 2},
		{"--- PASS: TestA (0s)\nPASS\nUnexpected goroutines\n", false, 2},
	} {
		tests := exampleTests(t)
		list, err := readExceptions([]byte(`[{outcome: failed, reason: r, tests: [a_test.go:TestA/x]},
			{outcome: left out, reason: s, tests: [dir]}]`), tests)
		require.NoError(t, err)
		tests[0].outcomes = parseOutcomes(tests[0], c.printed, c.succeeded)
		s := list.summarize(tests)
		assert.Len(t, s.Unexpected, c.unexpected, c.printed)
		assert.Equal(t, 1, s.Passed, "only TestAB passes")
	}
}
