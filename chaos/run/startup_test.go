package run

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/chaos/driver/kvhttp"
	"github.com/lockstepdb/lockstep/internal/testutil/short"
)

func TestStartupFailsOnlyIfNoNodeCanProgress(t *testing.T) {
	// A node has a letter for each second: it exits (x), runs (-) or is ready (r).
	for name, c := range map[string]struct {
		nodes   []string
		failsAt int
	}{
		"all exit":                {[]string{"xxxxxx", "xxxxxx"}, 5},
		"one exits":               {[]string{"rrrrrrr", "xxxxxxx"}, 6},
		"slow start":              {[]string{"-------r", "-------r"}, 0},
		"all exit a few times":    {[]string{"xxxxr", "xxxxr"}, 0},
		"exits until its peer":    {[]string{"-------rrrr", "xxxxxxxxxxr"}, 0},
		"a late attempt succeeds": {[]string{"xxxxx----r", "--xxxxxxxr"}, 0},
	} {
		s := startup{nodes: make([]startingNode, len(c.nodes))}
		failedAt := 0
		for second := 0; second < len(c.nodes[0]) && failedAt == 0; second++ {
			states, pids := map[int]driver.State{}, map[int]int{}
			for i, letters := range c.nodes {
				if letters[second] == 'x' {
					s.recordExit(i+1, "exited", os.DevNull)
				} else {
					states[i+1], pids[i+1] = driver.State{Ready: letters[second] == 'r'}, 1
				}
			}
			if s.hasFailed(states, func(slot int) int { return pids[slot] }) {
				failedAt = second + 1
			}
		}
		require.Equal(t, c.failsAt, failedAt, name)
	}
}

func TestStartupQuotesTheBeginningOfTheOutput(t *testing.T) {
	log := filepath.Join(t.TempDir(), "log")
	usage := "bad flag" + strings.Repeat("\nusage", 50)
	for output, want := range map[string]string{
		"":                        "printed nothing",
		"not found\n":             "printed:\n    not found",
		usage:                     "printed:\n    bad flag" + strings.Repeat("\n    usage", 9) + "\n    …",
		strings.Repeat("x", 9000): "printed:\n    " + strings.Repeat("x", outputBytesMax) + "\n    …",
	} {
		require.NoError(t, os.WriteFile(log, []byte(output), 0o644))
		s := startup{nodes: make([]startingNode, 3)}
		for slot := 1; slot <= 3; slot++ {
			s.recordExit(slot, "exited with code 0", log)
		}
		outputs, exit := s.describeExits(map[int]driver.State{1: {Ready: true}}, 1)
		require.Equal(t, "node 2 "+want+"\n", outputs)
		require.Equal(t, "node 2 exited with code 0", exit)
	}
}

func TestStartupOfAMistypedCommand(t *testing.T) {
	short.Skip(t, "waits for five restarts")
	t.Parallel()
	o := otherStoreOptions(t)
	o.Driver, o.Plan = kvhttp.New("tiny", tinyDialect, "./my-stroe"), planOf()
	r, err := Run(t.Context(), o)
	require.ErrorContains(t, err, "the store did not start")
	require.Regexp(t, `^node 1 exited with code 127: .*my-stroe`, err.Error())
	require.Contains(t, r.StartupOutput, "my-stroe")
}
