package admin

import (
	"fmt"
	"io"
	"slices"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
	"github.com/lockstepdb/lockstep/internal/statustext"
)

func (s clusterStatus) hasContradiction() bool {
	return slices.ContainsFunc(s.Nodes, func(n nodeStatus) bool { return len(n.Contradictions) > 0 })
}

// addsContradiction reports whether n has a contradiction, and the nodes with its number have none.
// Two processes with different directories may have one number.
func addsContradiction(nodes []nodeStatus, n *nodeStatus) bool {
	return len(n.Contradictions) > 0 && !slices.ContainsFunc(nodes, func(other nodeStatus) bool {
		return other.Node == n.Node && len(other.Contradictions) > 0
	})
}

// writeContradictions prints a line with the evidence of each contradiction, and then each advice
// once.
func (s clusterStatus) writeContradictions(w io.Writer) {
	var messages []string
	for _, n := range s.Nodes {
		for _, c := range n.Contradictions {
			messages = append(messages, fmt.Sprintf("node %d: %s", n.Node, exit.OneLine(c.Message)))
		}
	}
	evidence, advice := statustext.SplitContradictions(messages)
	for _, line := range evidence {
		fmt.Fprintln(w, "contradiction:", line)
	}
	for _, line := range advice {
		fmt.Fprintln(w, line)
	}
}
