package sim

import (
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// service checks that a quorum which nothing disturbs takes writes, whoever else is away, and that its members keep up. Without that, whatever the next fault
// shakes loose would be seen only if it lasts until the end.
type service struct {
	since     int64  // the time from which on nothing has disturbed them, and nobody took a write
	who       uint64 // they, a bit for each
	calm      int64  // from which on it was always they
	committed uint64 // then
	behind    lag
	applied   uint64 // the sum of what they have applied
}

// watchService is the task that looks once in a tick.
func watchService(w *World, _ *task) {
	if w.ended {
		return
	}
	s, well := &w.service, w.undisturbed()
	who := uint64(0)
	for _, p := range well {
		who |= 1 << p.number
	}
	if who != s.who {
		s.who, s.calm, s.committed = who, w.now, uint64(len(w.checks.committed)-1) // who has just come back has to catch up
	}
	takers := well
	if l := w.leader(); l != nil && l.leaving != nil {
		takers = append(slices.Clip(well), l) // it leads until another one has all entries
	}
	if len(well) == 0 || w.servesAmong(takers) || s.behind.shrinks(w, nil) || s.applies(w, well) {
		s.since = w.now
	}
	most := w.stallMax()
	if w.now-s.since > most {
		w.fail("service", "no node has taken a write for %.1f s, though %d nodes are a quorum and nothing disturbs them", float64(w.now-s.since)/1e9, len(well))
	}
	if len(well) > 0 && w.now-s.calm > most {
		w.probe(probeCalm)
		n := &w.plan.Node
		for _, p := range well {
			if applied := p.node.Marks().Applied; applied < s.committed && n.MessageBytes == 0 && n.ApplyBytes == 0 { // else it may take long
				w.fail("service", "n%d has applied %d, and %d was committed %.1f s ago, since when nothing disturbs it", p.number, applied, s.committed, float64(w.now-s.calm)/1e9)
			}
		}
		s.calm, s.committed = w.now, uint64(len(w.checks.committed)-1)
	}
	w.later(int64(w.plan.Node.Tick), watchService, 0, 0, nil)
}

// applies says whether nobody leads while one of them still applies what was committed before, and has got on since the last call. Who has a change of members
// to apply may not campaign, and may take long if it applies a few bytes at a time.
func (s *service) applies(w *World, well []*process) bool {
	behind, applied := false, uint64(0)
	for _, p := range well {
		m := p.node.Marks()
		applied += m.Applied
		behind = behind || m.Applied < m.Commit
	}
	before := s.applied
	s.applied = applied
	return behind && applied > before && w.plan.Node.ApplyBytes > 0 && w.leader() == nil
}

// undisturbed lists the members that nothing is wrong with, if they are a quorum by everybody's word and no fault touches more than single nodes.
func (w *World) undisturbed() []*process {
	if w.now < w.network.echoes {
		return nil
	}
	if l := w.leader(); l != nil && l.snapshotRots > 1 && l.rot != nil && l.rot.part == plan.PartSnapshot {
		return nil // a node pauses before it replaces another damaged snapshot
	}
	var away [plan.NodesMax + plan.SparesMax + 1]bool
	for i := range w.faults.undo {
		switch w.plan.Faults[i].Do {
		case plan.Drift, plan.Rolling:
		case plan.Isolate:
			away[w.faults.struck[i]] = true
		default: // watchStall judges what a disk that hangs may do
			return nil
		}
	}
	isWell := func(m *cluster.Member) bool {
		p := w.process(m.ID)
		return p.up && p.leaving == nil && p.paused == 0 && !away[m.ID] && p.has(m) && p.forgot == nil
	}
	well := make([]*process, 0, len(w.budget.latest.Members)+1)
	for i := range w.budget.latest.Members {
		if m := &w.budget.latest.Members[i]; isWell(m) {
			well = append(well, w.process(m.ID))
		}
	}
	for _, p := range append(well, nil) {
		members := w.budget.latest.Members
		if p != nil {
			members = p.members.Members
		}
		voters, left := 0, 0
		for i := range members {
			if !members[i].Learner {
				voters++
				if isWell(&members[i]) {
					left++
				}
			}
		}
		if voters > 0 && 2*left <= voters {
			return nil
		}
	}
	return well
}

// servesAmong says whether one of them takes writes: it has committed an entry of its own term, though it may have much to apply before that.
func (w *World) servesAmong(all []*process) bool {
	for _, p := range all {
		if p.role.State == cluster.Leader && w.checks.committed[p.node.Marks().Commit].mark.term == p.role.Term {
			return true
		}
	}
	return false
}
