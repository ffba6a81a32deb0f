package cluster

// The limits on data and history bound what a node holds at rest. For a while it may hold much
// more, if writes come faster than they are applied, than a snapshot is written, or than deleted
// keys are freed. Near its memory limit a leader then refuses puts as overloaded, and a follower
// takes no entries. Each of these causes ends by itself, so the pause does, too.

// memoryFull reports whether writes must pause.
func (n *Node) memoryFull() bool {
	limit := n.config.MemoryLimit
	if limit == 0 {
		return false
	}
	// A fifth is for the program and garbage. The buffers are those of requests and entries on
	// their way, and were measured.
	most, buffers, noticeable := limit/5*4, min(64<<20, limit/4), limit/32
	held, transient := n.machine.HeldBytes()
	queued := uint64(n.proposals.queuedBytes)
	if transient+queued >= noticeable && held+queued+n.log.bytes+buffers >= most {
		return true
	}
	// A restart would hold the store and all entries since the last snapshot that was saved.
	s := &n.snapshots
	store := uint64(n.machine.DataBytes() + n.machine.HistoryBytes())
	return s.saving != nil && s.since.bytes >= noticeable &&
		store+s.saving.logBytes+s.since.bytes+buffers/2 >= most
}
