package terminal

import (
	"bytes"
	"strings"
	"testing"

	_ "github.com/lockstepdb/lockstep/internal/testutil/seeds"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestWrap(t *testing.T) {
	for text, want := range map[string]string{
		"exactly twenty wide.\n":        "exactly twenty wide.\n",
		"prose breaks between words\n":  "prose breaks between\nwords\n",
		"  an indented line continues":  "  an indented line\n  continues",
		"name  a cell continues below":  "name  a cell\n      continues\n      below",
		"a wide first cell  is no help": "a wide first cell\nis no help",
		"run `lockstep sim --seed 17`.": "run\n`lockstep sim --seed 17`.",
		"a lone ` is an ordinary word":  "a lone ` is an\nordinary word",
		"reports/sim/seed-17/plan.yaml": "reports/sim/seed-17/plan.yaml",
		"日本語の鍵 日本語の値":                   "日本語の鍵\n日本語の値",
	} {
		require.Equal(t, want, Wrap(text, 20))
		require.Equal(t, text, Wrap(text, 0))
	}
}

func TestWrapKeepsEveryWordAndFits(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text := rapid.StringMatching(`( {1,3}[a-c鍵]{1,5}\n?)*`).Draw(t, "text")
		columns := rapid.IntRange(1, 40).Draw(t, "columns")
		wrapped := Wrap(text, columns)
		require.Equal(t, strings.Fields(text), strings.Fields(wrapped))
		for line := range strings.SplitSeq(wrapped, "\n") {
			require.True(t, Width(line) <= columns || len(strings.Fields(line)) == 1, "%q", line)
		}
	})
}

func TestAPipeGetsTheTextUnchanged(t *testing.T) {
	var out bytes.Buffer
	require.Zero(t, Columns(&out))
	require.Same(t, &out, NewWriter(&out))
}
