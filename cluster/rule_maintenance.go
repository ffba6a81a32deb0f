package cluster

// maintenancePace decides how fast the state machine does its background work, such as freeing the
// history after a compaction. An idle node does that work in consecutive Steps. A busy node does a
// smaller part in each Step that it makes anyway, since its writes need the CPU. It still keeps up
// with those writes; see kv.Machine.Maintain.
type maintenancePace struct {
	applied uint64 // the applied index at the last tick
	busy    bool
}

const (
	// busyTickEntries is the number of entries that a busy node applies from one tick to the next.
	busyTickEntries = 8
	// busyMaintainDivisor divides Config.MaintainSteps on a busy node.
	busyMaintainDivisor = 8
	// urgentMaintainFactor multiplies it while puts may have to wait for a defragmentation.
	urgentMaintainFactor = 4
)

// onTick records the node's applied index at a tick.
func (p *maintenancePace) onTick(applied uint64) {
	p.busy, p.applied = applied-p.applied >= busyTickEntries, applied
}

// maintain does the background work of one Step, and reports whether another Step must follow.
func (n *Node) maintain() (more bool) {
	if n.isDefragUrgent() {
		return n.machine.Maintain(n.config.MaintainSteps * urgentMaintainFactor)
	}
	if n.maintenance.busy {
		n.machine.Maintain(n.config.MaintainSteps / busyMaintainDivisor)
		return false
	}
	return n.machine.Maintain(n.config.MaintainSteps)
}
