package sim

import (
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/sim/plan"
	"go.etcd.io/raft/v3/raftpb"
)

// trigger starts the faults that wait for moment m, which has just occurred at p. The faults begin
// after the current step, because no fault may hit in the middle of a step. other is the peer that
// the moment involves, or 0.
func (f *faultInjector) trigger(p *process, m plan.Moment, other uint64) {
	f.awaitingMoment = slices.DeleteFunc(f.awaitingMoment, func(i int) bool {
		fault := &f.w.plan.Faults[i]
		if fault.When != m {
			return false
		}
		victim := p.number
		if fault.Node == plan.Other {
			victim = f.pickOtherNode(p, other, i)
		}
		f.w.after(int64(fault.After), onFaultTriggered, uint64(i), victim, nil)
		return true
	})
}

// pickOtherNode returns the number of the victim for the target plan.Other. The parameter other is
// the peer involved in the triggering event at p, or 0, and is the first choice. The second is a
// random running non-leader besides p, and the last is p. fault is the fault's index in the plan.
func (f *faultInjector) pickOtherNode(p *process, other uint64, fault int) uint64 {
	if q := f.w.process(other); q != nil {
		return q.number
	}
	leader := f.w.leader()
	var choice []uint64
	for _, q := range f.w.processes {
		if q != p && q != leader && q.up {
			choice = append(choice, q.number)
		}
	}
	if len(choice) == 0 {
		return p.number
	}
	return choice[f.stream(fault).Below(len(choice))]
}

// detectMoments triggers the faults that wait for an event, such as a vote or an election, if the
// effects of a node's step show that event.
func (f *faultInjector) detectMoments(p *process, e *cluster.Effects) {
	if len(f.awaitingMoment) == 0 {
		return
	}
	if e.Role != nil {
		switch e.Role.State {
		case cluster.PreCandidate:
			f.trigger(p, plan.Campaigns, 0)
		case cluster.Candidate:
			f.trigger(p, plan.Stands, 0)
		case cluster.Leader:
			f.trigger(p, plan.Leads, 0)
		}
	}
	for _, m := range e.Messages {
		switch {
		case m.GetType() == raftpb.MsgVoteResp && !m.GetReject():
			f.trigger(p, plan.Votes, m.GetTo())
		case m.GetType() == raftpb.MsgTimeoutNow:
			f.trigger(p, plan.HandsOver, m.GetTo())
		case m.GetType() == raftpb.MsgSnap:
			f.trigger(p, plan.SendsSnapshot, m.GetTo())
		}
	}
	for i := range e.Appends {
		if e.Appends[i].Snapshot.Index != 0 {
			f.trigger(p, plan.TakesSnapshot, 0)
		}
		if slices.ContainsFunc(e.Appends[i].Entries, func(e *raftpb.Entry) bool {
			return e.GetType() == raftpb.EntryConfChangeV2
		}) {
			f.trigger(p, plan.LogsChange, 0)
		}
	}
	if e.Members != nil {
		f.trigger(p, plan.AppliesChange, 0)
	}
	if e.Snapshot != nil {
		f.trigger(p, plan.SavesSnapshot, 0)
	}
	if e.Compact > 0 {
		f.trigger(p, plan.Compacts, 0)
	}
}

// triggerOnCampaign injects into p, which has begun to campaign, the faults whose target is the
// next candidate (plan.Rising).
func (f *faultInjector) triggerOnCampaign(p *process) {
	waiting := f.awaitingCandidate
	f.awaitingCandidate = nil
	for _, i := range waiting {
		// The fault runs as a separate event, because a crash must not happen in the middle of a
		// step.
		f.w.after(0, onFaultTriggered, uint64(i), p.number, nil)
	}
}

// onFaultTriggered injects fault ev.a, whose trigger has occurred. Process ev.b is the victim,
// unless the fault names another target.
func onFaultTriggered(w *World, ev *event) {
	if w.healed {
		return
	}
	p := w.process(ev.b)
	if f := &w.plan.Faults[ev.a]; f.When != "" && f.Node != plan.Itself && f.Node != plan.Other {
		w.faults.current = int(ev.a)
		p = w.faults.pickTarget(f.Node)
	}
	w.faults.begin(int(ev.a), p)
}
