package replica

import (
	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/kv"
)

// upgradeTimeoutElections is the timeout of an upgradeRequest, in units of Config.ElectionNanos.
const upgradeTimeoutElections = 2

// upgradeRequest asks another node that leads to switch the state to kv.BatchVersion. A leader of
// this build does so unasked, but one of 1a3e400c only for a write that needs that version. In a
// rolling upgrade the leader comes last, so the first new node would never become ready.
//
// The write is a kv.Upgrade. It never changes anything, because a leader puts its own kv.Upgrade
// first, and it adds no data, so a leader with a full store or disk admits it. It is not in the
// request table, since no caller waits for a Response.
type upgradeRequest struct {
	open     Withdrawal // the leader and the id of the unanswered request; zero if there is none
	deadline int64      // of the open request
	// sent counts the requests, and is the id of the last. The ids of the request table are larger.
	sent uint64
	// dueAt is when the next request is due, or 0 if the wait for that has not begun.
	dueAt int64
}

// tick sends a request if one is due, and withdraws one that has expired. leader is the node to
// ask, or 0 if there is no need. A request follows a wait of half of electionNanos, so that a
// leader that switches unasked, as in every new cluster, usually gets none.
func (u *upgradeRequest) tick(now, electionNanos int64, leader uint64, e *Effects) {
	switch {
	case u.open.ID != 0:
		if now >= u.deadline {
			e.Withdrawals = append(e.Withdrawals, u.open)
			u.onReply(&cluster.Reply{ID: u.open.ID, Outcome: cluster.Unknown, Reason: cluster.ReasonExpired})
		}
	case leader == 0:
		u.dueAt = 0
	case u.dueAt == 0:
		u.dueAt = now + electionNanos/2
	case now >= u.dueAt:
		timeout := upgradeTimeoutElections * electionNanos
		u.sent++
		u.open, u.deadline, u.dueAt = Withdrawal{To: leader, ID: u.sent}, now+timeout, 0
		c := &kv.Command{Kind: kv.Upgrade, Version: kv.BatchVersion, Limits: new(kv.DefaultLimits())}
		e.Forwards = append(e.Forwards, Forward{
			To: leader, ID: u.sent, Timeout: timeout, Request: Request{Kind: Write, Command: c, Deadline: u.deadline},
		})
	}
}

// onReply ends the open request if the reply belongs to it.
func (u *upgradeRequest) onReply(r *cluster.Reply) {
	if u.open.ID == 0 || r.ID != u.open.ID {
		return
	}
	u.open = Withdrawal{}
}

// requestUpgrade runs at each tick.
func (r *Replica) requestUpgrade() {
	leader := uint64(0)
	if r.hasRemoteLeader() && !r.stopping && r.node.AwaitsUpgrade() {
		leader = r.role.Leader
	}
	r.upgrade.tick(r.now, r.config.ElectionNanos, leader, &r.effects)
}
