package e2e

import (
	"io"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// A new pseudo-terminal reports no width, which counts as 80 columns.
func TestOutputFitsATerminal(t *testing.T) {
	t.Parallel()
	for _, line := range []string{"--help", "help exit-codes", "up --help", "sim --seed 3"} {
		run := func() *exec.Cmd {
			c := exec.Command(binary, strings.Fields(line)...)
			c.Args[0], c.Dir = "lockstep", t.TempDir()
			return c
		}
		piped, err := run().CombinedOutput()
		require.NoError(t, err)
		screen := startOnTerminal(t, run())
		require.NoError(t, screen.file.SetReadDeadline(time.Now().Add(waitTimeout)))
		shown, _ := io.ReadAll(screen.file) // ends with EIO when the command has exited
		require.Equal(t, strings.Fields(string(piped)), strings.Fields(string(shown)))
		for row := range strings.SplitSeq(string(shown), "\r\n") {
			require.True(t, len(row) <= 80 || strings.HasPrefix(row, "  lockstep "), "too wide: %s", row)
		}
		for row := range strings.Lines(string(piped)) {
			if strings.HasPrefix(row, "  lockstep ") {
				require.Contains(t, string(shown), strings.TrimSpace(row), "a command must stay one line")
			}
		}
	}
}
