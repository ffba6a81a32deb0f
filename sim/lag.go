package sim

// catchUpTracker detects that writes are delayed only because voters are catching up, which may
// happen one entry at a time. The availability checks do not count that time as a stall.
// the sum of the voters' last indexes at the previous call
type catchUpTracker struct{ reached uint64 }

// isCatchingUp reports whether a quorum needs voters that are behind, and the voters have made
// progress since the last call. It ignores the process except, which may be nil.
func (l *catchUpTracker) isCatchingUp(w *World, except *process) bool {
	voters, current, reached, goal := 0, 0, uint64(0), w.catchUpTarget(except)
	for i := range w.budget.latest.Members {
		m := &w.budget.latest.Members[i]
		if m.Learner {
			continue
		}
		voters++
		q := w.process(m.ID)
		if q == except || !q.up {
			continue
		}
		last := q.node.Marks().Last
		reached += last
		if last >= goal {
			current++
		}
	}
	before := l.reached
	l.reached = reached
	return 2*current <= voters && reached > before
}

// catchUpTarget returns the index that a quorum must reach before a new write can commit: the first
// entry of the leader's term, or the commit index if there is no leader.
func (w *World) catchUpTarget(except *process) uint64 {
	index := w.checks.model.Applied()
	l := w.leader()
	if l == nil || l == except {
		return index
	}
	v := w.checks.view(l)
	for i := v.last(); i > index; i-- {
		if e := v.at(i); e == nil || e.id.term < l.role.Term {
			return i + 1
		}
	}
	return index
}
