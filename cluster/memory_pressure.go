package cluster

import "go.etcd.io/raft/v3/raftpb"

// The limits on data and history bound a node's memory in the steady state. It may temporarily need
// much more, if writes arrive faster than they are applied, than a snapshot is written, or than
// deleted keys are freed and their holes closed. Each of these causes passes by itself, so the
// cluster applies backpressure to puts until then:
//
//   - A follower that is near its memory limit reports that in its heartbeat responses.
//   - A leader refuses puts as overloaded if it is near its own limit, or if the voters with enough
//     memory are not a quorum. Deletes and keep-alives are still committed.
//   - A follower that the quorum does not need keeps receiving puts. At a slightly higher threshold
//     it drops all new entries, and catches up later.

// memoryReports holds the memory status that followers have reported to this leader. Each value is
// the tick at which a report expires.
type memoryReports struct {
	okUntil   map[uint64]uint64 // followers with enough memory; never iterated
	fullUntil uint64            // expiry of the last report that a follower is near its limit
}

// nearMemoryLimit reports whether this node's memory use is so close to Config.MemoryLimit that it
// needs puts to pause.
func (n *Node) nearMemoryLimit() bool { return n.memoryFull(0) }

// overMemoryLimit reports whether this node has so little memory left that it must accept no more
// log entries. Its threshold is a twentieth of the limit above that of nearMemoryLimit, to leave
// space for the puts that the leader admitted before it learned that the node is near its limit.
func (n *Node) overMemoryLimit() bool { return n.memoryFull(n.config.MemoryLimit / 20) }

// memoryFull reports whether the node's estimated memory use has reached four fifths of
// Config.MemoryLimit plus margin bytes. It is false unless a noticeable part of that memory (1/32
// of the limit, plus margin) is temporary, because pausing puts would then free nothing. A
// measured heap may be full earlier; see isHeapFull.
func (n *Node) memoryFull(margin uint64) bool {
	limit := n.config.MemoryLimit
	if limit == 0 {
		return false
	}
	if n.isHeapFull(margin / 2) {
		return true
	}
	// A fifth of the limit is reserved for the program and for garbage. buffers is a fixed
	// allowance, chosen from measurements, for the requests and entries in flight.
	most, buffers, noticeable := limit/5*4+margin, min(64<<20, limit/4), limit/32+margin
	held, transient := n.machine.HeldBytes()
	queued := uint64(n.proposals.queuedBytes)
	if transient+queued >= noticeable && held+queued+n.log.bytes+buffers >= most {
		return true
	}
	// While a snapshot is being saved, also check how much memory a restart would need: the data
	// and history, plus all log entries since the last complete snapshot.
	s := &n.snapshots
	store := uint64(n.machine.DataBytes() + n.machine.HistoryBytes())
	return s.saving != nil && s.since.bytes >= noticeable &&
		store+s.saving.logBytes+s.since.bytes+buffers/2 >= most
}

// reportMemory marks a heartbeat response if this node is near its memory limit. It uses
// RejectHint, which raft reads only in append responses.
func (n *Node) reportMemory(m *raftpb.Message) {
	if !n.isInstalling() && n.nearMemoryLimit() {
		m.RejectHint = new(uint64(1))
	}
}

// noteMemory records whether the follower that sent the heartbeat response m is near its memory
// limit, which it signals with a nonzero RejectHint. The report is valid for an election timeout.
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

// mustPausePuts reports whether this leader must refuse puts for lack of memory.
func (n *Node) mustPausePuts() bool {
	if n.nearMemoryLimit() {
		return true
	}
	r := &n.memoryReports
	if r.fullUntil <= n.clock.ticks {
		return false
	}
	voters, withMemory := n.conf.GetVoters(), 0
	for _, id := range voters {
		if id == n.config.ID || r.okUntil[id] > n.clock.ticks {
			withMemory++
		}
	}
	return withMemory <= len(voters)/2
}
