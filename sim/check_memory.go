package sim

import (
	"cmp"

	"github.com/lockstepdb/lockstep/sim/plan"
)

// checkMemory verifies after a step that the node holds no more memory than it has. A step may end
// within a log entry, so this includes the versions that the entry has replaced so far.
func (p *process) checkMemory() {
	m, limit := p.node.MemoryUse(), uint64(cmp.Or(p.w.plan.Cost.MemoryBytes, plan.DefaultMemoryBytes))
	// Admission counts a client's write until its response, but not one that a peer has forwarded.
	requests := max(m.Proposals, uint64(p.admission.Bytes().Used()))
	if m.Store+m.Log+requests > limit {
		p.w.fail("memory", "n%d is out of memory: it has %d bytes, and holds %d of keys and old versions "+
			"(%d of them live data), %d of log entries and %d of requests",
			p.number, limit, m.Store, p.node.Machine().DataBytes(), m.Log, requests)
	}
}
