package cluster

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

// mustPausePuts reports whether this leader must refuse puts for lack of memory.
func (n *Node) mustPausePuts() bool {
	if n.nearMemoryLimit() {
		return true
	}
	hasMemory := func(id uint64) bool {
		return id == n.config.ID || n.peers.conditions(id)&(peerResponds|peerSilent|peerMemoryLow) == peerResponds
	}
	return n.peers.isMemoryLow() && !isQuorum(n.conf.GetVoters(), hasMemory)
}
