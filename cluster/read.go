package cluster

import (
	"encoding/binary"

	"go.etcd.io/raft/v3"
)

// waitingRead is a read without an index.
type waitingRead struct {
	id         uint64
	deadline   uint64 // in ticks
	firstRound uint64 // number of the first round that was started for it; 0: none yet
	get        bool   // see EventGet
}

// readRound is one ReadIndex question to raft. It serves the reads that arrived before it was asked, and no others; none if the node
// asks for its own readiness.
type readRound struct {
	active bool
	number uint64
	term   uint64
	start  int64  // clock.now when it was asked: a lease begins here
	tick   uint64 // clock.ticks then
	reads  []waitingRead
}

// indexedRead waits for its index to be applied.
type indexedRead struct {
	waitingRead
	index uint64
}

// readQueue holds linearizable reads from their arrival to their release. At most Config.PendingMax in all.
type readQueue struct {
	waiting []waitingRead
	round   readRound
	rounds  uint64 // started so far; makes contexts unique within an epoch
	ready   []indexedRead
}

func (r *readQueue) count() int { return len(r.waiting) + len(r.round.reads) + len(r.ready) }

// onRead queues a linearizable read. Any member serves it: a follower asks its leader for the index.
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

// startReads asks one question for all waiting reads and for the node's readiness, unless one is under way or a lease makes it
// needless. It says whether it asked.
func (n *Node) startReads() bool {
	r := &n.reads
	if len(r.waiting) == 0 && !n.needsReadinessCheck() || n.role.Leader == 0 || n.failed != nil {
		return false
	}
	if n.role.State == Leader {
		// A new leader does not know yet what its predecessors committed: it must apply an entry of its own term first
		// (thesis, section 6.4, step 1). Raft makes that exception to none but a cluster of one, where it asks nobody.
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
	n.startRound()
	return true
}

// startRound moves the waiting reads into a round under a context that was never used.
func (n *Node) startRound() {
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

// readContext names a round for good: node, epoch of its start, number within it.
func (n *Node) readContext(number uint64) []byte {
	b := make([]byte, 0, readContextBytes)
	b = binary.BigEndian.AppendUint64(b, n.config.ID)
	b = binary.BigEndian.AppendUint64(b, n.config.Epoch)
	return binary.BigEndian.AppendUint64(b, number)
}

// onReadState takes raft's answer to a round.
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

// onLateReadState takes the answer to a round that was started again since. It serves the reads that the round was started for. For those that were
// received since, its index may be too old.
func (n *Node) onLateReadState(rs raft.ReadState) {
	r := &n.reads
	if len(rs.RequestCtx) != readContextBytes {
		return
	}
	number := binary.BigEndian.Uint64(rs.RequestCtx[readContextBytes-8:])
	if number > r.rounds || string(rs.RequestCtx) != string(n.readContext(number)) {
		return // of an earlier start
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

// setReadIndex lets reads go once index is applied.
func (n *Node) setReadIndex(reads []waitingRead, index uint64) {
	for _, w := range reads {
		n.reads.ready = append(n.reads.ready, indexedRead{w, index})
	}
}

// releaseReads answers the reads whose index is applied.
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

// restartReads gives up the round, whose answer may never come, and lets its reads wait for the next one. If the answer comes all the same, it counts.
func (n *Node) restartReads() {
	r := &n.reads
	if !r.round.active {
		return
	}
	r.waiting = append(r.round.reads, r.waiting...)
	r.round = readRound{}
}

// retryReads starts a round again that was not answered in time.
func (n *Node) retryReads() {
	if r := &n.reads.round; r.active && n.clock.ticks-r.tick >= uint64(n.config.ReadRetryTicks) {
		n.restartReads()
	}
}

// expireReads refuses reads whose time has passed.
func (n *Node) expireReads() {
	n.refuseReads(ReasonExpired, func(_, deadline uint64) bool { return deadline <= n.clock.ticks })
}

// cancelReads refuses reads that no caller waits for.
func (n *Node) cancelReads(wanted map[uint64]bool) {
	n.refuseReads(ReasonCanceled, func(id, _ uint64) bool { return wanted[id] })
}

// refuseReads refuses the reads that gone picks, wherever they are.
func (n *Node) refuseReads(reason Reason, gone func(id, deadline uint64) bool) {
	r := &n.reads
	r.waiting = n.refuseWaiting(r.waiting, reason, gone)
	r.round.reads = n.refuseWaiting(r.round.reads, reason, gone)
	kept := r.ready[:0]
	for _, read := range r.ready {
		if gone(read.id, read.deadline) {
			n.refuse(read.id, reason)
		} else {
			kept = append(kept, read)
		}
	}
	r.ready = kept
}

func (n *Node) refuseWaiting(reads []waitingRead, reason Reason, gone func(id, deadline uint64) bool) []waitingRead {
	kept := reads[:0]
	for _, read := range reads {
		if gone(read.id, read.deadline) {
			n.refuse(read.id, reason)
		} else {
			kept = append(kept, read)
		}
	}
	return kept
}
