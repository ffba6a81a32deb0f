package main

import (
	"fmt"
	"os"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/sim/nodes/internal/outcome"
)

func TestAFailureIsMarkedAtItsMoment(t *testing.T) {
	t.Chdir(t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		l, err := newMergedLog()
		require.NoError(t, err)
		node, err := l.forNode(2, "node.log")
		require.NoError(t, err)
		fmt.Fprintln(node, "before")
		time.Sleep(2 * time.Second)
		fmt.Fprintln(node, "after")
		require.Equal(t, "values: at 1.000 s, wrong", l.markFailure(l.began.Add(time.Second), "values", "wrong"))
		l.printf("stopping")

		text, err := os.ReadFile(outcome.LogFile)
		require.NoError(t, err)
		require.Equal(t, `  0.000000 n2  before
  1.000000 === FAILED values: wrong
  2.000000 n2  after
  2.000000 === stopping
`, string(text))

		early := l.markFailure(l.began, "changes", "missed")
		late := l.markFailure(time.Now(), "leak", "left")
		require.Equal(t, []string{early, late, "exit"}, l.earliestFirst([]string{late, early, "exit"}))
	})
}
