package sim

import (
	"encoding/binary"
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"go.etcd.io/raft/v3/raftpb"
)

// question is a number that a leader's heartbeats carried, and when the first one left, on its own clock.
type question struct {
	term, number uint64
	at           int64
}

// tenure is what a leader's lease may rest on: when the heartbeats left that its voters answered.
type tenure struct {
	questions []question
	answered  []int64 // by process number
	until     int64   // of the lease, in the last step
	stood     int64   // for how long the clock had stood still when the lease was last extended
}

// lease checks that a lease lasts no longer than a quorum has promised to wait. Whether another leader is elected within the rest is another matter.
func (c *conduct) lease(p *process, b *bearing, events []cluster.Event, e *cluster.Effects) {
	if !c.w.plan.Node.LeaseReads || p.role.State != cluster.Leader {
		return
	}
	t, now := &b.tenure, events[0].Now
	for i := range events {
		if m := events[i].Message; events[i].Kind == cluster.EventReceive && m.GetType() == raftpb.MsgHeartbeatResp && len(m.GetContext()) == 8 {
			t.hears(m)
		}
	}
	if until := p.node.LeaseUntil(); until > t.until && e.Role == nil && e.Members == nil {
		var since []int64
		for _, m := range p.members.Members {
			switch {
			case m.Learner:
			case m.ID == p.number:
				since = append(since, now)
			default:
				since = append(since, t.answered[m.ID])
			}
		}
		slices.Sort(since)
		config := &c.w.checks.bounds.config
		if most := since[(len(since)-1)/2] + int64(config.ElectionTicks-2)*config.TickNanos - config.LeaseDriftNanos; until > most {
			c.w.fail("lease", "n%d has a lease that lasts %.3f s longer than a quorum has promised", p.number, float64(until-most)/1e9)
		}
	}
	if p.node.LeaseUntil() > t.until {
		t.stood = p.clock.stood
	}
	t.until = p.node.LeaseUntil()
	if t.until > 0 && e.Members == nil && voters(&p.members) > 1 && readsAtOnce(events, e) {
		c.withinLease(p, t, now)
	}
	for _, m := range e.Messages {
		if m.GetType() == raftpb.MsgHeartbeat && len(m.GetContext()) == 8 {
			t.asks(m.GetTerm(), binary.LittleEndian.Uint64(m.GetContext()), now)
		}
	}
}

func isRead(e *cluster.Event) bool { return e.Kind == cluster.EventRead || e.Kind == cluster.EventGet }

// readsAtOnce says whether a read is released in the step that received it, so that no other node can have confirmed it.
func readsAtOnce(events []cluster.Event, e *cluster.Effects) bool {
	for i := range e.Replies {
		for j := range events {
			if isRead(&events[j]) && events[j].ID == e.Replies[i].ID && e.Replies[i].Outcome == cluster.Done {
				return true
			}
		}
	}
	return false
}

// withinLease checks that a lease that is used has not ended, whether or not another node leads yet. Time in which the clock stood still counts, except
// for the drift that leases allow.
func (c *conduct) withinLease(p *process, t *tenure, now int64) {
	unnoticed := max(0, p.clock.stood-t.stood-c.w.checks.bounds.config.LeaseDriftNanos)
	if late := now + unnoticed - t.until; late >= 0 {
		c.w.fail("lease", "n%d answers a read without asking a quorum, %.3f s after its lease ended", p.number, float64(late)/1e9)
	}
}

func (t *tenure) asks(term, number uint64, now int64) {
	if last := len(t.questions) - 1; last < 0 || t.questions[last].term != term || t.questions[last].number < number {
		if last >= 0 && t.questions[last].term != term {
			t.questions = t.questions[:0]
		}
		t.questions = append(t.questions, question{term, number, now})
	}
}

// hears notes an answer. It also answers all that was asked before.
func (t *tenure) hears(m *raftpb.Message) {
	number := binary.LittleEndian.Uint64(m.GetContext())
	for i := len(t.questions) - 1; i >= 0; i-- {
		if q := &t.questions[i]; q.term == m.GetTerm() && q.number <= number {
			t.answered[m.GetFrom()] = max(t.answered[m.GetFrom()], q.at)
			return
		}
	}
}
