package sim

import (
	"github.com/lockstepdb/lockstep/cluster"
	"go.etcd.io/raft/v3/raftpb"
)

// checkTermExchange verifies that a node adopts a later term that it learns of, and that it answers
// a sender of an earlier term with its own term. Otherwise peers stay in an old term until
// something else happens to update them.
func (c *protocolChecker) checkTermExchange(p *process, b *nodeState, events []cluster.Event, e *cluster.Effects) {
	if e.Members != nil || p.node.Queues().Appends > 0 { // the answer may be waiting for the disk
		return
	}
	term := p.node.Marks().Term
	for i := range events {
		m := events[i].Message
		if events[i].Kind != cluster.EventReceive {
			continue
		}
		if _, member := p.members.Find(m.GetFrom()); !member {
			continue
		}
		switch m.GetType() {
		case raftpb.MsgHeartbeatResp, raftpb.MsgVoteResp, raftpb.MsgPreVoteResp:
			if m.GetTerm() > term && (m.GetReject() || m.GetType() != raftpb.MsgPreVoteResp) {
				c.w.fail("term", "n%d hears from n%d of term %d, and stays in term %d", p.number, m.GetFrom(), m.GetTerm(), term)
			}
		case raftpb.MsgPreVote:
			if m.GetTerm() < p.role.Term && !c.mustWithholdVote(b, m) && !sendsTerm(e, m.GetFrom(), p.role.Term) {
				c.w.fail("term", "n%d hears n%d campaign for term %d, and does not tell it of term %d", p.number, m.GetFrom(), m.GetTerm(), p.role.Term)
			}
		case raftpb.MsgHeartbeat:
			if m.GetTerm() < p.role.Term && m.GetCommit() <= p.lastMarks.Last && !sendsTerm(e, m.GetFrom(), p.role.Term) {
				c.w.fail("term", "n%d hears n%d lead in term %d, and does not tell it of term %d", p.number, m.GetFrom(), m.GetTerm(), p.role.Term)
			}
		}
	}
}

// sendsTerm reports whether the effects hold a message to a peer with at least that term.
func sendsTerm(e *cluster.Effects, to, term uint64) bool {
	for _, m := range e.Messages {
		if m.GetTo() == to && m.GetTerm() >= term {
			return true
		}
	}
	return false
}
