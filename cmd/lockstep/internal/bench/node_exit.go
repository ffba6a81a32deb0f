package bench

import (
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/lockstepdb/lockstep/chaos/cluster"
)

const (
	// An error about a node's exit quotes the last logTailLines of its log, each cut to
	// logTailLineBytes.
	logTailLines     = 4
	logTailLineBytes = 300
)

// nodeExitError aborts a measurement because a node has exited unexpectedly.
type nodeExitError struct {
	store   string
	node    int
	status  cluster.Ending
	logFile string
}

// Error returns the summary, followed by the last lines of the node's log.
func (e *nodeExitError) Error() string {
	if lines := readLogTail(e.logFile); len(lines) > 0 {
		return e.summary() + "; its last output: " + strings.Join(lines, " | ")
	}
	return e.summary() + ", without output"
}

func (e *nodeExitError) summary() string {
	if e.status.Signal != 0 {
		return fmt.Sprintf("%s: node %d was killed by signal %d (%v)",
			e.store, e.node, int(e.status.Signal), e.status.Signal)
	}
	return fmt.Sprintf("%s: node %d exited with code %d", e.store, e.node, e.status.Code)
}

// abortReason returns the text by which the results explain an aborted measurement. It omits the
// node's log.
func abortReason(aborted error) string {
	if exited := (*nodeExitError)(nil); errors.As(aborted, &exited) {
		return exited.summary()
	}
	return aborted.Error()
}

// readLogTail returns the last lines of a log.
func readLogTail(name string) []string {
	text, err := os.ReadFile(name)
	if err != nil {
		return nil // the caller reports the node's exit without the log
	}
	lines := strings.FieldsFunc(string(text), func(r rune) bool { return r == '\n' || r == '\r' })
	lines = lines[max(0, len(lines)-logTailLines):]
	for i, line := range lines {
		lines[i] = line[:min(len(line), logTailLineBytes)]
	}
	return lines
}
