//go:build !linux

package proxy

import (
	"net"
	"os/exec"
	"slices"
	"strconv"
	"strings"
)

// Owner returns which of pids holds the TCP connection with the given addresses, as the holder sees
// them. It returns 0 if none does.
func Owner(local, remote net.Addr, pids []int) int {
	_, port, err := net.SplitHostPort(local.String())
	if err != nil {
		return 0
	}
	// lsof prints a line "pPID" for each process, among other lines. It fails if no process
	// matches.
	out, _ := exec.Command("lsof", "-nP", "-iTCP:"+port, "-Fp").Output()
	for _, line := range strings.Split(string(out), "\n") {
		if text, ok := strings.CutPrefix(line, "p"); ok {
			if pid, err := strconv.Atoi(text); err == nil && slices.Contains(pids, pid) {
				return pid
			}
		}
	}
	return 0
}
