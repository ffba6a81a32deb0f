package cluster

import (
	"encoding/binary"
	"slices"

	"go.etcd.io/raft/v3"
)

// waitingRead is a linearizable read that has no read index yet.
type waitingRead struct {
	id         uint64
	deadline   uint64 // in ticks
	firstRound uint64 // first ReadIndex round that included the read, or 0
	get        bool   // reads single keys only; see EventGet
}

// readRound is one ReadIndex request to raft. It serves only the reads that arrived before it
// started. A round for the node's readiness check may have no reads.
type readRound struct {
	active bool
	number uint64
	term   uint64
	start  int64  // clock.now at its start, from which a leader lease counts
	tick   uint64 // clock.ticks at its start
	reads  []waitingRead
}

// indexedRead is a read that waits for its read index to be applied.
type indexedRead struct {
	waitingRead
	index uint64
}

// readQueue holds linearizable reads from their arrival until they are answered, at most
// Config.PendingMax in total.
type readQueue struct {
	waiting []waitingRead
	round   readRound
	// rounds counts the ReadIndex rounds since the node started, which makes their contexts unique.
	rounds uint64
	ready  []indexedRead
}

func (r *readQueue) count() int { return len(r.waiting) + len(r.round.reads) + len(r.ready) }

// onRead queues a linearizable read. Any member can serve it: a follower asks its leader for the
// read index. get means that the read fetches single keys only, and so need not wait until a large
// range delete is completely applied.
func (n *Node) onRead(id uint64, get bool) {
	switch {
	case n.role.Leader == 0:
		n.refuse(id, ReasonNoLeader)
	case n.reads.count() >= n.config.PendingMax:
		n.refuse(id, ReasonOverloaded)
	default:
		n.reads.waiting = append(n.reads.waiting, waitingRead{id: id, deadline: n.deadline(), get: get})
	}
}

// startReads starts one ReadIndex round for all waiting reads and for the readiness check, unless a
// round is in progress. A leader with a valid leader lease needs no round, and gives the reads its
// commit index as their read index. The result is true if a round was started.
func (n *Node) startReads() bool {
	r := &n.reads
	if len(r.waiting) == 0 && !n.needsReadinessCheck() || n.role.Leader == 0 || n.failed != nil {
		return false
	}
	if n.role.State == Leader {
		// A new leader does not know what its predecessors committed until it has applied an entry
		// of its own term (Ongaro's Raft thesis, section 6.4, step 1). Raft enforces that too,
		// except in a cluster of one node, where it answers at once.
		if n.applies.term != n.term {
			return false
		}
		if n.leaderLease.isValid(n.clock.now) {
			n.setReadIndex(r.waiting, n.commit)
			r.waiting = r.waiting[:0]
			return false
		}
	}
	if r.round.active {
		return false
	}
	n.startReadIndexRound()
	return true
}

// startReadIndexRound moves the waiting linearizable reads into a new ReadIndex round, in which
// a quorum confirms that this node's leader still leads (see also follower_read.go). The round's
// context is unique, so that a late response to an earlier round is not mistaken for it.
func (n *Node) startReadIndexRound() {
	r := &n.reads
	r.rounds++
	r.round = readRound{
		active: true, number: r.rounds, term: n.term, start: n.clock.now, tick: n.clock.ticks,
		reads: append(r.round.reads[:0], r.waiting...),
	}
	r.waiting = r.waiting[:0]
	for i := range r.round.reads {
		if w := &r.round.reads[i]; w.firstRound == 0 {
			w.firstRound = r.rounds
		}
	}
	n.leaderLease.roundStart = n.leaderLease.lastTick
	n.readiness.beginCheck(n.clock.ticks, r.rounds)
	n.raw.ReadIndex(n.readContext(r.rounds))
}

const readContextBytes = 24

// readContext returns the globally unique context that identifies a ReadIndex round to raft: the
// node's id, its Config.Epoch (which differs at every start), and the round's number.
func (n *Node) readContext(number uint64) []byte {
	b := make([]byte, 0, readContextBytes)
	b = binary.BigEndian.AppendUint64(b, n.config.ID)
	b = binary.BigEndian.AppendUint64(b, n.config.Epoch)
	return binary.BigEndian.AppendUint64(b, number)
}

// onReadState handles raft's response to a ReadIndex round.
func (n *Node) onReadState(rs raft.ReadState) {
	r := &n.reads
	if !r.round.active || string(rs.RequestCtx) != string(n.readContext(r.round.number)) {
		n.onLateReadState(rs)
		return
	}
	n.setReadIndex(r.round.reads, rs.Index)
	n.readiness.setIndex(rs.Index)
	if n.role.State == Leader && r.round.term == n.term {
		n.leaderLease.extend(r.round.start, &n.config, n.term)
	}
	r.round.active = false
	r.round.reads = r.round.reads[:0]
	n.startReads()
}

// onLateReadState handles the response to a ReadIndex round that was abandoned and retried. Its
// read index is valid for the reads that had arrived when that round started, but may be too old
// for later ones.
func (n *Node) onLateReadState(rs raft.ReadState) {
	r := &n.reads
	if len(rs.RequestCtx) != readContextBytes {
		return
	}
	number := binary.BigEndian.Uint64(rs.RequestCtx[readContextBytes-8:])
	if number > r.rounds || string(rs.RequestCtx) != string(n.readContext(number)) {
		return // the round predates a restart of this node
	}
	answer := func(reads []waitingRead) []waitingRead {
		kept := reads[:0]
		for _, w := range reads {
			if w.firstRound != 0 && w.firstRound <= number {
				r.ready = append(r.ready, indexedRead{w, rs.Index})
			} else {
				kept = append(kept, w)
			}
		}
		return kept
	}
	r.round.reads, r.waiting = answer(r.round.reads), answer(r.waiting)
	if number >= n.readiness.round {
		n.readiness.setIndex(rs.Index)
	}
}

// setReadIndex gives the reads their read index. They are answered once the log is applied up to
// that index.
func (n *Node) setReadIndex(reads []waitingRead, index uint64) {
	for _, w := range reads {
		n.reads.ready = append(n.reads.ready, indexedRead{w, index})
	}
}

// releaseReads replies to the reads whose read index is applied.
func (n *Node) releaseReads() {
	if n.isInstalling() {
		return
	}
	r := &n.reads
	kept := r.ready[:0]
	for _, read := range r.ready {
		applied := n.machine.Applied()
		if read.get {
			applied = n.machine.AppliedForGets()
		}
		if read.index <= applied && n.failed == nil {
			n.reply(Reply{ID: read.id, Outcome: Done, Index: applied})
		} else {
			kept = append(kept, read)
		}
	}
	r.ready = kept
}

// restartReads abandons the current ReadIndex round, whose response may never come, and returns its
// reads to the queue. If the response does arrive, onLateReadState uses it.
func (n *Node) restartReads() {
	r := &n.reads
	if !r.round.active {
		return
	}
	r.waiting = append(r.round.reads, r.waiting...)
	r.round = readRound{}
}

// retryReads abandons a ReadIndex round that got no response within Config.ReadRetryTicks, so that
// a new round starts.
func (n *Node) retryReads() {
	if r := &n.reads.round; r.active && n.clock.ticks-r.tick >= uint64(n.config.ReadRetryTicks) {
		n.restartReads()
	}
}

// expireReads refuses the reads whose deadline has passed.
func (n *Node) expireReads() {
	n.refuseReads(ReasonExpired, func(_, deadline uint64) bool { return deadline <= n.clock.ticks })
}

// cancelReads refuses the unanswered reads whose request ids are in wanted, the set of canceled
// requests.
func (n *Node) cancelReads(wanted map[uint64]bool) {
	n.refuseReads(ReasonCanceled, func(id, _ uint64) bool { return wanted[id] })
}

// refuseReads refuses the reads, at any stage, for which drop returns true.
func (n *Node) refuseReads(reason Reason, drop func(id, deadline uint64) bool) {
	r := &n.reads
	refused := func(read waitingRead) bool {
		if !drop(read.id, read.deadline) {
			return false
		}
		n.refuse(read.id, reason)
		return true
	}
	r.waiting = slices.DeleteFunc(r.waiting, refused)
	r.round.reads = slices.DeleteFunc(r.round.reads, refused)
	r.ready = slices.DeleteFunc(r.ready, func(read indexedRead) bool { return refused(read.waitingRead) })
}
