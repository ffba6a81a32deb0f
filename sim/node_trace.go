package sim

import (
	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/sim/trace"
)

// emitStep records a step of the replica in the trace.
func (p *process) emitStep(events []cluster.Event, effects *replica.Effects) { p.emitState() }

// emitState records the node's term, vote and indexes in the trace if they have changed.
func (p *process) emitState() {
	if m := p.node.Marks(); m != p.lastMarks {
		p.lastMarks = m
		p.w.emit(trace.Event{
			Kind: trace.State, Node: p.number, Numbers: numbers{m.Term, m.Vote, m.Commit, m.Applied, m.Last},
		})
	}
}
