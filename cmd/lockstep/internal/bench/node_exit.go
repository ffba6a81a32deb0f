package bench

import (
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/lockstepdb/lockstep/chaos/cluster"
)

const (
	// logTailLines are told of the log of a node that has ended, each up to logTailLineBytes.
	logTailLines     = 4
	logTailLineBytes = 300
)

// nodeExitError is why a measurement is cut short: a node has exited by itself.
type nodeExitError struct {
	store   string
	node    int
	status  cluster.Ending
	logFile string // the name of the file
}

// Error tells of the log as well.
func (e *nodeExitError) Error() string {
	if lines := readLogTail(e.logFile); len(lines) > 0 {
		return e.summary() + "; its last output: " + strings.Join(lines, " | ")
	}
	return e.summary() + ", without output"
}

func (e *nodeExitError) summary() string {
	if e.status.Signal != 0 {
		return fmt.Sprintf("%s: node %d was ended by signal %d (%v)", e.store, e.node, int(e.status.Signal), e.status.Signal)
	}
	return fmt.Sprintf("%s: node %d exited with code %d", e.store, e.node, e.status.Code)
}

// abortReason is why a measurement was cut short, for its results.
func abortReason(cut error) string {
	if gone := (*nodeExitError)(nil); errors.As(cut, &gone) {
		return gone.summary()
	}
	return cut.Error()
}

// readLogTail returns the last lines of a log.
func readLogTail(name string) []string {
	text, err := os.ReadFile(name)
	if err != nil {
		return nil // the ending is told without it
	}
	lines := strings.FieldsFunc(string(text), func(r rune) bool { return r == '\n' || r == '\r' })
	lines = lines[max(0, len(lines)-logTailLines):]
	for i, line := range lines {
		lines[i] = line[:min(len(line), logTailLineBytes)]
	}
	return lines
}
