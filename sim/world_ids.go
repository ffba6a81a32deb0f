package sim

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/cluster"
)

// successor is the raft id with which a process has applied to replace a node.
type successor struct {
	id       uint64
	instance cluster.Instance // two applicants may have the same id
	p        *process
	// proven is set if its old directory is damaged, or has never held a membership.
	proven bool
}

// process returns the process with that number or raft id, or nil. An id always belongs to the same
// process, which may have another directory by now: compare process.id.
func (w *World) process(id uint64) *process {
	if id-1 < uint64(len(w.processes)) {
		return w.processes[id-1]
	}
	return w.findSuccessor(id).p
}

// findSuccessor returns the latest successor with that id, or the zero value.
func (w *World) findSuccessor(id uint64) successor {
	for _, s := range slices.Backward(w.successors) {
		if s.id == id {
			return s
		}
	}
	return successor{}
}

// numberOf returns the number of the process with that raft id, or the id if there is none.
func (w *World) numberOf(id uint64) uint64 {
	if p := w.process(id); p != nil {
		return p.number
	}
	return id
}

// nameSuccessors makes the ids of successors in a text readable: n3#2 is the second id with which
// n3 has applied.
func (w *World) nameSuccessors(text string) string {
	counts := make([]int, len(w.processes)+1)
	for _, s := range w.successors {
		counts[s.p.number]++
		text = strings.ReplaceAll(text, fmt.Sprintf("n%d", s.id), fmt.Sprintf("n%d#%d", s.p.number, counts[s.p.number]))
	}
	return text
}
