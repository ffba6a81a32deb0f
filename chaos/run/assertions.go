package run

import (
	"bufio"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/internal/lib/invariant"
)

// reportAssertions makes each node's first failed assertion a failure, ahead of those that it may
// have caused. It reads the logs, since the node's exit may have been expected. failed is the
// run's error, such as that the cluster did not form, and is returned with the assertions added.
func (r *run) reportAssertions(failed error) error {
	// Other stores may log the same words when they exit because of a fault.
	if r.cluster == nil || !slices.Contains(r.o.Driver.Alarms(), invariant.Prefix) {
		return failed
	}
	var found []string
	for slot := 1; slot <= r.cluster.Nodes(); slot++ {
		if text := firstViolation(r.cluster.Log(slot)); text != "" {
			found = append(found, fmt.Sprintf("node %d: %s%s", slot, invariant.Prefix, text))
		}
	}
	if len(found) == 0 {
		return failed
	}
	isRepeated := func(failure string) bool { return strings.Contains(failure, invariant.Prefix) }
	r.result.Failures = append(found, slices.DeleteFunc(r.result.Failures, isRepeated)...)
	if failed != nil {
		return fmt.Errorf("%s; %w", strings.Join(found, "; "), failed)
	}
	return nil
}

// firstViolation returns the text of the first failed assertion in a log, or "".
func firstViolation(log string) string {
	f, err := os.Open(log)
	if err != nil {
		return "" // checkLog reports it, if the node should have a log
	}
	defer f.Close()
	for lines := bufio.NewReader(f); ; {
		line, err := lines.ReadString('\n')
		if _, text, found := strings.Cut(line, invariant.Prefix); found || err != nil {
			return strings.TrimSpace(text)
		}
	}
}
