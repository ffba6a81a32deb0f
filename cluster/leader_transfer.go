package cluster

import (
	"slices"

	"go.etcd.io/raft/v3"
)

// leaderTransfer is a transfer of leadership that is in progress.
type leaderTransfer struct {
	active bool // raft is transferring; nothing is proposed meanwhile
	// waiting is true while the transfer waits for a heartbeat response from the voter that should
	// take over. The field active is then false, and writes continue.
	waiting  bool
	cause    transferCause
	id       uint64 // request id; 0 for transferByRule
	to       uint64
	deadline uint64 // in ticks
}

// transferCause is why leadership is transferred.
type transferCause uint8

const (
	transferRequested transferCause = iota
	// transferRemoval means that this leader was asked to remove itself from the cluster. Only its
	// successor may propose that removal.
	transferRemoval
	transferByRule // a HandOver, for whose result no request waits
)

// onTransfer handles the request with the given id to transfer leadership. The argument to is the
// voter that should take over, or 0 for the best one. The request is Done once another node leads.
func (n *Node) onTransfer(id, to uint64) {
	if !n.isLeader() {
		n.refuse(id, n.notLeaderReason())
		return
	}
	if n.transfer.active {
		n.refuse(id, ReasonTransferring)
		return
	}
	if to = n.members.idOf(to); to == n.config.ID {
		n.reply(Reply{ID: id, Outcome: Done, Leader: to})
		return
	}
	n.transferLeadership(id, to, transferRequested)
}

// isLeader reports whether both n.role and raft say that this node leads. Raft may have learned of
// a new leader earlier in this Step, and would forward a transfer to that leader in the
// transferee's name.
func (n *Node) isLeader() bool {
	return n.role.State == Leader && n.raw.BasicStatus().RaftState == raft.StateLeader
}

// transferLeadership starts a leader transfer for the request with the given id. The argument
// wanted is the voter that should take over, or 0 for the best one. If that voter is not known to
// be active, the transfer waits for the next heartbeat responses: a new leader has none yet, and
// raft resets its record of them every election timeout.
func (n *Node) transferLeadership(id, wanted uint64, cause transferCause) {
	to, eligible := n.pickTransferee(wanted)
	switch {
	case n.transfer.waiting:
		n.refuse(id, ReasonTransferring)
	case n.isPeerInstalling(wanted):
		// A peer that is installing a snapshot would not take over, and writes would be refused
		// during the attempt.
		n.refuse(id, ReasonExpired)
	case to != 0:
		n.beginTransfer(leaderTransfer{cause: cause, id: id, to: to})
	case eligible:
		n.transfer = leaderTransfer{
			waiting: true, cause: cause, id: id, deadline: n.clock.ticks + uint64(n.config.ElectionTicks),
		}
	default:
		n.refuse(id, ReasonMembership)
	}
}

// beginTransfer makes raft transfer leadership to t.to.
func (n *Node) beginTransfer(t leaderTransfer) {
	n.assertMayTransfer(t)
	n.leaderLease.disableForTerm(n.term)
	t.active, t.deadline = true, n.clock.ticks+2*uint64(n.config.ElectionTicks)
	n.transfer = t
	n.raw.TransferLeader(t.to)
}

// handleTimeoutNow passes raft the MsgTimeoutNow that arrived while a membership change was waiting
// to be applied. Raft would have ignored it at that time.
func (n *Node) handleTimeoutNow() {
	if m := n.timeoutNow; m != nil && !n.applies.blocked {
		n.timeoutNow = nil
		n.stepRaft(m)
		n.drainReady()
	}
}

// pickTransferee returns the voter to transfer leadership to: the wanted one or, if wanted is 0,
// the best one once that is active. to is 0 if there is none now, and eligible reports whether
// there may be one later.
func (n *Node) pickTransferee(wanted uint64) (to uint64, eligible bool) {
	voters := n.conf.GetVoters()
	if wanted == 0 {
		if best := bestTransferee(n.candidates(func(candidate) bool { return true })); best.active {
			to = best.id
		}
		return to, len(voters) > 1
	}
	if slices.Contains(voters, wanted) {
		return wanted, true
	}
	return 0, false
}

// settleTransfer ends a transfer, and replies to its request, once the outcome is known.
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
		r.Outcome, r.Reason = Refused, ReasonExpired // the transfer never started
	case n.role.State == Leader && n.raw.BasicStatus().LeadTransferee == 0:
		// Raft gave up after an election timeout, but its MsgTimeoutNow may still reach the
		// transferee, so the outcome is unknown.
		r.Outcome, r.Reason = Unknown, ReasonExpired
		n.peers.onTransferFailed(t.to)
	case n.clock.ticks >= t.deadline:
		r.Outcome, r.Reason = Unknown, ReasonExpired
	default:
		return
	}
	t.active, t.waiting = false, false
	switch t.cause {
	case transferByRule:
		return
	case transferRemoval: // the request was to remove this leader, which it did not propose
		r.Reason = ReasonTransferring
		if r.Outcome == Done {
			r.Reason = ReasonNotLeader
		}
		r.Outcome = Refused
	}
	n.reply(r)
}

// beginWaitingTransfer starts a leader transfer that was waiting for a responsive voter, if there
// is one now, and reports whether it did. It runs on each tick instead of at the first heartbeat
// response, because the first voter to respond may be far behind, and the others respond within the
// same tick.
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
