//go:build !linux

package cluster

import (
	"os/exec"
	"strconv"
	"strings"

	"github.com/lockstepdb/lockstep/chaos/driver"
)

// startTime returns a process's start time, which distinguishes processes with the same PID. It
// returns "" if the process does not exist.
func startTime(pid int) string {
	out, err := exec.Command("ps", "-o", "lstart=", "-p", strconv.Itoa(pid)).Output()
	if err != nil {
		return ""
	}
	return strings.TrimSpace(string(out))
}

// groupHasEnviron would search a process group for an environment variable. It returns false,
// because only Linux needs that search. On other systems a start script outlives the harness, as
// its children do, so the process group can be found by its leader.
func groupHasEnviron(int, string) bool { return false }

func limitFileSize(int, uint64) error { return driver.ErrUnsupported }

func mountTmpfs(string, int64) error { return driver.ErrUnsupported }

func unmount(string) error { return driver.ErrUnsupported }

func fillDisk(string, int64) error { return driver.ErrUnsupported }
