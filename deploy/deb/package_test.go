package deb

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"
)

// systemd does not start a unit whose group is missing, so the package makes it, once.
func TestThePackageMakesTheGroupOfTheUnit(t *testing.T) {
	unit, err := os.ReadFile("../systemd/lockstep.service")
	require.NoError(t, err)
	group := regexp.MustCompile(`(?m)^SupplementaryGroups=(\S+)$`).FindSubmatch(unit)
	require.NotNil(t, group)
	require.NotEqual(t, "lockstep", string(group[1]),
		"DynamicUser takes the unit's name for user and group, and refuses a group that exists without the user")

	dir := t.TempDir() // the only programs that the script finds
	made := filepath.Join(dir, "made")
	for name, does := range map[string]string{
		"getent":    `[ -e "` + made + `" ]`,
		"groupadd":  `[ ! -e "` + made + `" ] && echo "$*" >"` + made + `"`,
		"systemctl": "true",
	} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte("#!/bin/sh\n"+does+"\n"), 0o700))
	}
	for range 2 { // installed, then upgraded
		script := exec.Command("/bin/sh", "postinstall.sh", "configure")
		script.Env = []string{"PATH=" + dir}
		out, err := script.CombinedOutput()
		require.NoError(t, err, string(out))
	}
	arguments, err := os.ReadFile(made)
	require.NoError(t, err)
	require.Equal(t, "--system "+string(group[1])+"\n", string(arguments))
}
