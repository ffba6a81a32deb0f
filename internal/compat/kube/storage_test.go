package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyAPassCountsAsOne(t *testing.T) {
	const output = `=== RUN   TestA
--- PASS: TestA (0.10s)
    --- SKIP: TestA/skipped (0.00s)
--- FAIL: TestB (0.10s)
    --- PASS: TestB/part (0.00s)
`
	ignore := func(string, string) {}
	_, complete := readOutcomes(strings.NewReader(output+"panic: test timed out\n"), ignore)
	require.False(t, complete)
	ours, complete := readOutcomes(strings.NewReader(output+"FAIL\n"), ignore)
	require.True(t, complete)

	r := compareOutcomes(ours, outcomes{
		"TestA": "PASS", "TestA/skipped": "PASS", "TestB": "PASS", "TestB/part": "PASS", "TestB/unreached": "PASS",
		"TestC": "FAIL",
	})
	require.Equal(t, &storageResult{Tests: passCount{Etcd: 2, Lockstep: 1},
		WithSubtests: passCount{Etcd: 5, Lockstep: 2}, Failed: []string{"TestA/skipped", "TestB", "TestB/unreached"},
		NotWithEtcd: []string{"TestC"}}, r)
	require.False(t, r.passed())
}
