package cluster

import (
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/tracker"
)

// leaderTransfer is a leadership transfer that is not settled.
type leaderTransfer struct {
	active   bool // leadership is offered to a voter, and nothing is proposed meanwhile
	waiting  bool // for a voter that answers; not active then, and writes continue
	cause    transferCause
	id       uint64 // of the request; 0 for transferDiskHangs
	to       uint64
	deadline uint64 // in ticks
}

// transferCause is why leadership is transferred.
type transferCause uint8

const (
	transferAsked     transferCause = iota
	transferRemoval                 // asked for was this node's removal, which the next leader sees to
	transferDiskHangs               // no request asked for it
)

// onTransfer hands leadership to a voter, 0 for the one that is furthest. Answered when another node leads.
func (n *Node) onTransfer(id, to uint64) {
	if !n.isLeader() {
		n.refuse(id, n.notLeaderReason())
		return
	}
	if n.transfer.active {
		n.refuse(id, ReasonTransferring)
		return
	}
	if to == n.config.ID {
		n.reply(Reply{ID: id, Outcome: Done, Leader: to})
		return
	}
	n.transferLeadership(id, to, transferAsked)
}

// isLeader says whether this node leads for raft as well. Raft may know of a new leader since earlier in this Step, and would forward a transfer to it in
// the transferee's name.
func (n *Node) isLeader() bool {
	return n.role.State == Leader && n.raw.BasicStatus().RaftState == raft.StateLeader
}

// transferLeadership begins a transfer for a request. If no voter has answered yet, it waits: a new leader has no answers so far, and raft forgets
// them after every election timeout. Voters that can be reached answer the next heartbeats.
func (n *Node) transferLeadership(id, wanted uint64, cause transferCause) {
	to, fits := n.pickTransferee(wanted)
	switch {
	case n.transfer.waiting:
		n.refuse(id, ReasonTransferring)
	case n.isPeerInstalling(wanted):
		n.refuse(id, ReasonExpired) // it would not take it, and no write is accepted while it is asked
	case to != 0:
		n.beginTransfer(leaderTransfer{cause: cause, id: id, to: to})
	case fits:
		n.transfer = leaderTransfer{waiting: true, cause: cause, id: id, deadline: n.clock.ticks + uint64(n.config.ElectionTicks)}
	default:
		n.refuse(id, ReasonMembership)
	}
}

// beginTransfer has raft offer leadership to t.to.
func (n *Node) beginTransfer(t leaderTransfer) {
	n.leaderLease.disableForTerm(n.term)
	t.active, t.deadline = true, n.clock.ticks+2*uint64(n.config.ElectionTicks)
	n.transfer = t
	n.raw.TransferLeader(t.to)
}

// handleTimeoutNow gives raft the MsgTimeoutNow that came while a change of members waited to be applied. Raft would have ignored it then.
func (n *Node) handleTimeoutNow() {
	if m := n.timeoutNow; m != nil && !n.applies.blocked {
		n.timeoutNow = nil
		n.stepRaft(m)
		n.drainReady()
	}
}

// pickTransferee is the voter to transfer to: the wanted one, or else the furthest of those that answer. It is 0 if there is none now; fits says
// whether there may be one later.
func (n *Node) pickTransferee(wanted uint64) (to uint64, fits bool) {
	match := uint64(0)
	n.raw.WithProgress(func(id uint64, kind raft.ProgressType, pr tracker.Progress) {
		if id == n.config.ID || kind == raft.ProgressTypeLearner || (wanted != 0 && id != wanted) {
			return
		}
		fits = true
		// Raft visits in the order of ids, so that equals are decided by the lowest.
		if wanted != 0 || pr.RecentActive && !n.isPeerInstalling(id) && (to == 0 || pr.Match > match) {
			to, match = id, pr.Match
		}
	})
	return to, fits
}

// settleTransfer answers a transfer once it is known how it came out.
func (n *Node) settleTransfer() {
	t := &n.transfer
	if !t.active && !t.waiting {
		return
	}
	r := Reply{ID: t.id, Leader: n.role.Leader}
	switch {
	case n.role.State != Leader && n.role.Leader != 0:
		r.Outcome = Done
	case t.waiting:
		if n.beginWaitingTransfer() || n.clock.ticks < t.deadline {
			return
		}
		r.Outcome, r.Reason = Refused, ReasonExpired // no voter was asked to lead
	case n.role.State == Leader && n.raw.BasicStatus().LeadTransferee == 0:
		// Raft gave it up after an election timeout; what it sent may still arrive.
		r.Outcome, r.Reason = Unknown, ReasonExpired
	case n.clock.ticks >= t.deadline:
		r.Outcome, r.Reason = Unknown, ReasonExpired
	default:
		return
	}
	t.active, t.waiting = false, false
	switch t.cause {
	case transferDiskHangs:
		return
	case transferRemoval: // nothing was proposed
		r.Reason = ReasonTransferring
		if r.Outcome == Done {
			r.Reason = ReasonNotLeader
		}
		r.Outcome = Refused
	}
	n.reply(r)
}

// beginWaitingTransfer begins the transfer that waits, if a voter has answered. It is tried at each tick and not at the first answer: the first to answer may be
// far behind, and the others answer within the same tick.
func (n *Node) beginWaitingTransfer() bool {
	if !n.isLeader() {
		return false
	}
	to, _ := n.pickTransferee(0)
	if to != 0 {
		n.beginTransfer(leaderTransfer{cause: n.transfer.cause, id: n.transfer.id, to: to})
	}
	return to != 0
}
