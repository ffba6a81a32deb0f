package sim

import (
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"go.etcd.io/raft/v3/raftpb"
)

// This file verifies that a node acts only on what is durable on its disk. Acting too early does
// harm only if the power fails at the right moment and other nodes fail too, so these checks fail
// on the action itself.

// checkStepDurable verifies that the votes, acknowledgements and applied entries of a step are
// durable. v.applied must still have its value from before the step.
func (c *safetyChecker) checkStepDurable(p *process, v *logView, e *cluster.Effects, s *cluster.Marks) {
	d := &p.durable
	if p.lostWrite != nil {
		return // a fault has destroyed durable data
	}
	for _, m := range e.Messages {
		if m.GetReject() {
			continue
		}
		switch m.GetType() {
		case raftpb.MsgVoteResp:
			c.checkVoteDurable(p, m.GetTerm(), m.GetTo())
		case raftpb.MsgVote:
			c.checkVoteDurable(p, m.GetTerm(), p.number)
		case raftpb.MsgAppResp:
			if h := v.at(m.GetIndex()); h != nil && m.GetTerm() >= s.Term && !d.contains(m.GetIndex(), h.id) {
				c.w.fail("durability", "n%d acknowledges entry %d, which is not on its disk", p.number, m.GetIndex())
			}
		}
	}
	if s.Applied > v.applied {
		if h := v.at(s.Applied); h != nil && !d.contains(s.Applied, h.id) {
			c.w.fail("durability", "n%d has applied entry %d, which is not on its disk", p.number, s.Applied)
		}
		if i := c.w.protocol.lastMemberChange(p, v.applied, s.Applied); e.Members != nil && i > max(d.commit, d.snapshotIndex) {
			c.w.fail("durability", "n%d follows the change of members at %d, and its disk knows of no commit above %d", p.number, i, d.commit)
		}
	}
}

// checkVoteDurable verifies that a vote is on disk when it is sent.
func (c *safetyChecker) checkVoteDurable(p *process, term, candidate uint64) {
	if d := &p.durable; d.term < term || d.term == term && d.vote != candidate {
		c.w.fail("durability", "n%d votes for n%d in term %d before its disk holds that", p.number, candidate, term)
	}
}

// checkStoreHealthy verifies that no process keeps running after its store has failed, because
// nothing that it does is durable then.
func (p *process) checkStoreHealthy() {
	if err := p.store.Err(); err != nil {
		p.w.fail("disk", "n%d continues after its disk failed: %v", p.number, err)
	}
}

// checkRecoveryDurable verifies that recovery has synced the log's directory. Otherwise the next
// crash could bring back a removed segment or lose a renamed one, and the next recovery would
// decide differently.
func (p *process) checkRecoveryDurable() {
	now, err := p.disk.mem.List(logDir)
	if durable := p.disk.mem.DurableNames(nil, logDir); err == nil && !slices.Equal(now, durable) {
		p.w.fail("disk", "n%d has recovered, and a crash would still change the files of its log: %v are durable, and %v there", p.number, durable, now)
	}
}
