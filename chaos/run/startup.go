package run

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"strings"
	"sync"

	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/internal/lib/human"
)

const (
	// startupExitsMax is the number of exits after which a new node counts as unable to start.
	startupExitsMax = 5
	// These bound the quotation of a node's output. Its beginning is quoted, because a usage text
	// or a stack trace often follows the error. The reason for the exit has the last line.
	outputLinesMax = 10
	outputBytesMax = 2048
)

// startup decides from the nodes' exits whether a new cluster can still form. It is safe for
// concurrent use.
type startup struct {
	mu        sync.Mutex
	nodes     []startingNode // by slot, from 1 at index 0
	mostReady int            // the most nodes that were ready at once
}

type startingNode struct {
	exits   int
	excused int    // the exits before startup.mostReady last grew
	output  string // of the first process
	reason  string // of the latest exit
}

// recordExit counts an exit of a node, whose output is in the file log.
func (s *startup) recordExit(slot int, reason, log string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	n := &s.nodes[slot-1]
	if n.exits == 0 {
		n.output = quoteOutput(log)
	}
	n.exits++
	n.reason = reason
}

// hasFailed reports whether there are nodes that are not ready, and all of them keep exiting. A
// count for each node alone would reject a store whose nodes exit until a slow peer is up. pid
// returns 0 for a node that is not running.
func (s *startup) hasFailed(states map[int]driver.State, pid func(slot int) int) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	ready, failed := 0, 0
	for i, n := range s.nodes {
		if states[i+1].Ready {
			ready++
		} else if n.exits-n.excused >= startupExitsMax && pid(i+1) == 0 {
			failed++
		}
	}
	if ready > s.mostReady {
		s.mostReady = ready
		for i := range s.nodes {
			s.nodes[i].excused = s.nodes[i].exits
		}
		return false
	}
	return failed > 0 && ready+failed == len(s.nodes)
}

// describeExits describes the nodes that are not ready and have exited at least exitsMin times. It
// returns lines with their distinct outputs, and the latest exit of the first such node.
func (s *startup) describeExits(states map[int]driver.State, exitsMin int) (outputs, exit string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	quoted := map[string]bool{}
	for i, n := range s.nodes {
		if n.exits < exitsMin || states[i+1].Ready || quoted[n.output] {
			continue
		}
		quoted[n.output] = true
		outputs += fmt.Sprintf("node %d %s\n", i+1, n.output)
		exit = cmp.Or(exit, fmt.Sprintf("node %d %s", i+1, cleanLine(n.reason)))
	}
	return outputs, exit
}

// quoteOutput returns the beginning of a log, as a clause whose subject is the node.
func quoteOutput(log string) string {
	f, err := os.Open(log)
	if err != nil {
		return "has no log: " + err.Error()
	}
	defer f.Close()
	head, _ := io.ReadAll(io.LimitReader(f, outputBytesMax)) // a part is better than nothing
	lines := strings.Split(strings.TrimSpace(string(head)), "\n")
	if lines[0] == "" {
		return "printed nothing"
	}
	if len(lines) > outputLinesMax || len(head) == outputBytesMax {
		lines = append(lines[:min(len(lines), outputLinesMax)], "…")
	}
	text := "printed:"
	for _, line := range lines {
		text += "\n    " + cleanLine(line)
	}
	return text
}

func cleanLine(line string) string { return human.Clean(strings.ReplaceAll(line, "\t", "  ")) }

// awaitFormed waits until the new cluster serves.
func (r *run) awaitFormed(ctx context.Context) error {
	form, cancel := context.WithTimeout(ctx, formTimeout)
	defer cancel()
	failed, warned := false, false
	err := r.cluster.Await(form, "the new cluster", func(states map[int]driver.State) bool {
		failed = r.startup.hasFailed(states, r.cluster.PID)
		// More exits than the bound mean that the wait continues for a peer, perhaps in vain.
		if _, exit := r.startup.describeExits(states, startupExitsMax+1); exit != "" && !warned && !failed {
			warned = true
			r.setPhase("still starting; " + exit)
		}
		return failed || r.cluster.AllReady(states)
	})
	if failed {
		err = fmt.Errorf("the store did not start and stay in the foreground in %d attempts", startupExitsMax)
	}
	if err == nil {
		return nil
	}
	if outputs, exit := r.startup.describeExits(r.cluster.States(ctx), 1); exit != "" {
		r.result.StartupOutput = outputs
		err = fmt.Errorf("%s; %w", exit, err)
	}
	return fmt.Errorf("%w; %s", err, r.startupHint())
}

// startupHint returns advice for a cluster that did not start serving.
func (r *run) startupHint() string {
	switch n := r.cluster.Unidentified(); {
	case r.cluster.Foreign():
		return "are these the addresses on which the nodes serve clients?"
	case n > 0:
		return fmt.Sprintf("%d connections between nodes came from processes that the harness did not start: "+
			"the start command must exec the store; "+
			"see also the nodes' logs in %s", n, r.o.Dir)
	}
	return "see the nodes' logs in " + r.o.Dir
}
