package simtest_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/internal/testutil/short"
)

// tutorialFiles returns the Go files that the tutorial's page shows, by name, and main.go, which
// it omits.
func tutorialFiles(t *testing.T) map[string]string {
	page, err := os.ReadFile("../../docs/simulator-your-client.md")
	require.NoError(t, err)
	program, err := os.ReadFile("tutorial/main.go")
	require.NoError(t, err)
	files := map[string]string{"main.go": string(program)}
	block := regexp.MustCompile("(?s)`(\\w+\\.go)`:\n\n```go\n(.*?)```")
	for _, m := range block.FindAllStringSubmatch(string(page), -1) {
		files[m[1]] = m[2]
	}
	return files
}

func TestTheTutorialShowsItsCode(t *testing.T) {
	names, err := filepath.Glob("tutorial/*.go")
	require.NoError(t, err)
	files := map[string]string{}
	for _, name := range names {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		// The repository's copy of the failing test has a build tag.
		files[filepath.Base(name)] = strings.TrimPrefix(string(text), "//go:build fails\n\n")
	}
	require.Equal(t, files, tutorialFiles(t))
}

func goCommand(t *testing.T, dir string, args ...string) (string, error) {
	c := exec.CommandContext(t.Context(), "go", args...)
	c.Dir, c.Env = dir, append(os.Environ(), "GOPROXY=off", "GOWORK=off")
	out, err := c.CombinedOutput()
	return string(out), err
}

func TestTheTutorialWorksInAnotherModule(t *testing.T) {
	short.Skip(t, "follows a walkthrough")
	root, err := filepath.Abs("../..")
	require.NoError(t, err)
	dir, files := t.TempDir(), tutorialFiles(t)
	for _, name := range []string{"go.mod", "go.sum"} {
		// With the same versions, nothing is downloaded.
		text, err := os.ReadFile(filepath.Join(root, name))
		require.NoError(t, err)
		files[name] = string(text)
	}
	// The command that replays this test must have its tag.
	files["unfenced_test.go"] = "//go:build fails\n\n" + files["unfenced_test.go"]
	for name, text := range files {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
	}
	const lockstep = "github.com/lockstepdb/lockstep"
	out, err := goCommand(t, dir, "mod", "edit", "-module=example.com/invoices", "-require="+lockstep+"@v0.0.0",
		"-replace="+lockstep+"="+root)
	require.NoError(t, err, out)

	out, err = goCommand(t, dir, "list", "-deps", ".")
	require.NoError(t, err, out)
	require.NotRegexp(t, `(?m)^(testing|`+lockstep+`/sim.*)$`, out, "the program links the simulator")

	// The repository's copy of the tutorial runs the tests that pass, and they take longer.
	out, err = goCommand(t, dir, "test", "-tags=fails", "-run=TestUnfenced", "-timeout=10m")
	require.Error(t, err, out)
	require.Contains(t, out, "--- FAIL: TestUnfenced")
	require.Regexp(t, `is (paused|cut off) for .* at \w+\.go:\d+`, out)
	failure := regexp.MustCompile(`failed after .* number \d+ already belongs to \w+`).FindString(out)
	require.NotEmpty(t, failure, out)
	require.FileExists(t, regexp.MustCompile(`see: +(.*)`).FindStringSubmatch(out)[1])

	command := regexp.MustCompile(`replay: (.*)`).FindStringSubmatch(out)[1]
	replay := exec.CommandContext(t.Context(), "sh", "-c", command)
	replay.Env = append(os.Environ(), "GOPROXY=off", "GOWORK=off")
	again, _ := replay.CombinedOutput()
	require.Contains(t, string(again), failure)
}
