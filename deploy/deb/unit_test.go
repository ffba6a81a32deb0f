package deb

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// After exit code 65 the unit restarts the node, so that `member replace` suffices, but with a
// pause that other failures do not have.
func TestTheUnitPausesAfterALostDirectory(t *testing.T) {
	unit, err := os.ReadFile("../systemd/lockstep.service")
	require.NoError(t, err)
	require.Contains(t, string(unit), "\nRestartPreventExitStatus=64\n")
	script := regexp.MustCompile(`(?m)^ExecStopPost=/bin/sh -c '(.*)'$`).FindStringSubmatch(string(unit))
	require.NotNil(t, script)
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "sleep"), []byte("#!/bin/sh\necho slept\n"), 0o700))
	for status, want := range map[string]string{"65": "slept\n", "0": "", "1": "", "KILL": "", "": ""} {
		sh := exec.Command("/bin/sh", "-c", strings.ReplaceAll(script[1], "$$", "$"))
		sh.Env = []string{"PATH=" + dir, "EXIT_STATUS=" + status}
		out, err := sh.CombinedOutput()
		require.NoError(t, err, status)
		require.Equal(t, want, string(out), status)
	}
}
