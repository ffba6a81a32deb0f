package bugs

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Each row of the evaluation's table of real bugs ends with a command. CI runs all tests and all
// planted bugs, with `make sim-bugs` and nightly with `--bugs all --from 1`. So a command keeps
// working if it names a test, or a bug that those runs neither skip nor excuse.
func TestCommandsOfRealBugs(t *testing.T) {
	t.Parallel()
	dir := root(t)
	page, err := os.ReadFile(filepath.Join(dir, "docs/evaluation.md"))
	require.NoError(t, err)
	_, section, _ := strings.Cut(string(page), "\n## Real bugs\n")
	section, _, _ = strings.Cut(section, "\n## ")
	rows := regexp.MustCompile(`(?m)^\| .*$`).FindAllString(section, -1)
	require.Len(t, rows, 1+8, "a header and eight bugs")

	for _, row := range rows[1:] {
		command := func(pattern string) []string {
			return regexp.MustCompile("`" + pattern + "` \\|$").FindStringSubmatch(row)
		}
		core := command(`make sim-bugs ARGS=([\w-]+)`)
		nodes := command(`make sim-nodes ARGS="--bugs ([\w-]+) --from 1"`)
		test := command(`go test (\./[\w/]+) -run (\w+)`)
		switch {
		case core != nil:
			requireEnforcedBug(t, Bank(), core[1])
			require.FileExists(t, filepath.Join(dir, "sim/testdata/regressions", core[1]+".yaml"))
		case nodes != nil:
			requireEnforcedBug(t, nodeBugs(), nodes[1])
		case test != nil:
			requireTest(t, filepath.Join(dir, test[1]), test[2])
		default:
			t.Errorf("no known command ends the row %s", row)
		}
	}
}

// requireEnforcedBug fails unless the named bug is among bugs, and CI fails when it is missed.
func requireEnforcedBug(t *testing.T, bugs []Bug, name string) {
	t.Helper()
	i := slices.IndexFunc(bugs, func(b Bug) bool { return b.Name == name })
	require.NotEqual(t, -1, i, "the command's simulator has no planted bug %s", name)
	require.False(t, bugs[i].Seldom, "CI passes even if it misses %s", name)
}

// requireTest fails unless the name of a test in dir contains part. Without such a test,
// `go test -run` would still pass.
func requireTest(t *testing.T, dir, part string) {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, "*_test.go"))
	require.NoError(t, err)
	declaration := regexp.MustCompile(`(?m)^func Test\w*` + part)
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		if declaration.Match(text) {
			return
		}
	}
	t.Errorf("no test in %s matches %s", dir, part)
}
