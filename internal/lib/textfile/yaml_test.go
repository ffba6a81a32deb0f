package textfile

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestExplainYAML(t *testing.T) {
	for text, want := range map[string]string{
		"a:\n\tb: 1\n":        "failed (line 2 is indented with a tab: use spaces)",
		"```yaml\na: 1\n```":  "failed (line 1 is a Markdown fence: remove it)",
		"a:\u00a01\n":         "failed (line 1 has a no-break space: use a plain one)",
		"# a\u00a0b\na:\t1\n": "failed",
	} {
		require.EqualError(t, ExplainYAML([]byte(text), errors.New("failed")), want)
		require.NoError(t, ExplainYAML([]byte(text), nil))
	}
}
