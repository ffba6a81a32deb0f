package cluster

import "go.etcd.io/raft/v3/raftpb"

// The limits on data and history bound what a node holds at rest. For a while it may hold much
// more, if writes come faster than they are applied, than a snapshot is written, or than deleted
// keys are freed. Each of these causes ends by itself, so puts pause until then:
//
//   - A follower that is near its memory limit reports that in its responses to heartbeats.
//   - A leader refuses puts as overloaded if it is near its own limit, or if the voters that have
//     room are no quorum. Deletes and keep-alives are still committed.
//   - A follower that the quorum does not need keeps getting puts. A little further on it drops
//     all entries, and catches up later.

// memoryReports is what a leader has heard from its followers. Each number is the tick until which
// a report counts.
type memoryReports struct {
	okUntil   map[uint64]uint64 // by follower; looked up, never walked
	fullUntil uint64            // of any follower
}

// nearMemoryLimit reports whether puts should pause for this node.
func (n *Node) nearMemoryLimit() bool { return n.memoryFull(0) }

// overMemoryLimit reports whether this node must take no more entries. The margin is for the puts
// that the leader has admitted before it heard that the node is near its limit.
func (n *Node) overMemoryLimit() bool { return n.memoryFull(n.config.MemoryLimit / 20) }

func (n *Node) memoryFull(margin uint64) bool {
	limit := n.config.MemoryLimit
	if limit == 0 {
		return false
	}
	// A fifth is for the program and garbage. The buffers are those of requests and entries on
	// their way, and were measured.
	most, buffers, noticeable := limit/5*4+margin, min(64<<20, limit/4), limit/32+margin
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

// reportMemory marks a response to a heartbeat if this node is near its memory limit. Raft reads
// that field only in responses to appends.
func (n *Node) reportMemory(m *raftpb.Message) {
	if !n.isInstalling() && n.nearMemoryLimit() {
		m.RejectHint = new(uint64(1))
	}
}

// noteMemory takes in a follower's response to a heartbeat.
func (n *Node) noteMemory(m *raftpb.Message) {
	r, until := &n.memoryReports, n.clock.ticks+uint64(n.config.ElectionTicks)
	switch {
	case m.GetTerm() != n.term:
	case m.GetRejectHint() != 0:
		r.fullUntil = until
		delete(r.okUntil, m.GetFrom())
	case r.okUntil == nil:
		r.okUntil = map[uint64]uint64{m.GetFrom(): until}
	default:
		r.okUntil[m.GetFrom()] = until
	}
}

// mustPausePuts reports whether this leader refuses puts for lack of memory.
func (n *Node) mustPausePuts() bool {
	if n.nearMemoryLimit() {
		return true
	}
	r := &n.memoryReports
	if r.fullUntil <= n.clock.ticks {
		return false
	}
	voters, withRoom := n.conf.GetVoters(), 0
	for _, id := range voters {
		if id == n.config.ID || r.okUntil[id] > n.clock.ticks {
			withRoom++
		}
	}
	return withRoom <= len(voters)/2
}
