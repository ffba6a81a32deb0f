package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"syscall"
	"time"
)

// stopTimeout is how long an interrupted run may take to stop its nodes.
const stopTimeout = time.Minute

// chaosDetector returns a detector that runs `lockstep chaos` as a user would, with the given
// faults and length. The binary under test is also the harness, which is safe because no planted
// bug is in code that the harness uses.
func chaosDetector(faults string, length time.Duration) detector {
	return func(ctx context.Context, binary, dir string, seed uint64) (findings []string, err error) {
		c := exec.CommandContext(ctx, binary, "chaos", "--json", "--seed", strconv.FormatUint(seed, 10),
			"--for", length.String(), "--faults", faults, "--out", dir)
		var out bytes.Buffer
		c.Stdout, c.Stderr = &out, os.Stderr
		// The run gets its own process group. Otherwise Ctrl-C would reach it twice, from the
		// terminal and from Cancel, and a second interrupt makes it exit without cleaning up.
		c.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
		c.Cancel, c.WaitDelay = func() error { return c.Process.Signal(os.Interrupt) }, stopTimeout
		ended := c.Run()
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		return parseFindings(out.Bytes(), ended)
	}
}

// parseFindings returns the failures in a run's JSON summary. ended is the error of the run's
// process.
func parseFindings(summary []byte, ended error) (findings []string, err error) {
	var s struct{ Failures, Unchecked []string }
	switch err := json.Unmarshal(summary, &s); {
	case err != nil:
		return nil, fmt.Errorf("the run did not end: %w", errors.Join(ended, err))
	case len(s.Failures) > 0:
		return s.Failures, nil
	case len(s.Unchecked) > 0:
		return nil, fmt.Errorf("not checked: %s", s.Unchecked[0])
	}
	// A non-zero exit code is not a pass, even without findings.
	return nil, ended
}
