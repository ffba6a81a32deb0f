// Package strace traces the system calls of real nodes, to verify that every acknowledged write was
// fsynced on a majority. Killing a process cannot test that, because its writes survive in the page
// cache whether or not they were synced.
//
// Call Available first, and then Run. Run starts a cluster under strace, which needs Linux, does
// some writes, and checks the traces.
package strace

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
)

// ErrUnavailable means that strace cannot be used on this machine. The error that wraps it explains
// the remedy.
var ErrUnavailable = errors.New("system calls can't be traced")

// Available returns nil if strace is installed and permitted to trace.
func Available() error {
	if _, err := exec.LookPath("strace"); err != nil {
		return fmt.Errorf("%w: install strace (it exists for Linux only)", ErrUnavailable)
	}
	if out, err := exec.Command("strace", "-D", "-f", "-o", os.DevNull, "true").CombinedOutput(); err != nil {
		return fmt.Errorf("%w: allow ptrace (%s)", ErrUnavailable, strings.TrimSpace(string(out)))
	}
	return nil
}
