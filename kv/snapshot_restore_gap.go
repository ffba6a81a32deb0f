package kv

const (
	// RestoreGap is by how much SkipAhead moves the counters on, once for each gap: more than a cluster writes in months, and 9,000 of them fit
	// into the integers that a double holds.
	RestoreGap = 1_000_000_000_000
	// gapsRevisionMax is above what no more than one gap is skipped at once. JSON clients that read numbers as doubles lose digits above 2^53; half of
	// that is left to the restores to come, which must be possible whatever was skipped before.
	gapsRevisionMax = 1 << 52
)

// GapsMax is how many gaps SkipAhead may be given: always one, and more while the revision stays far below what JSON clients can read.
func (m *Machine) GapsMax() uint64 {
	revision := min(m.revision.Load(), gapsRevisionMax)
	return max(1, (gapsRevisionMax-revision)/RestoreGap)
}

// SkipAhead makes a state the beginning of another history: the store's revision and the last session id are moved on by as many times
// RestoreGap, at most GapsMax. Whoever still holds a revision or session that was given after the state was captured will not find the number
// used again, for something else. Each history that begins with one state needs a number of gaps of its own. Keys, their revisions and sessions
// stay as they are; a history begins anew. Writer only, before anyone reads.
func (m *Machine) SkipAhead(gaps uint64) {
	m.revision.Add(gaps * RestoreGap)
	if m.version > 1 {
		m.compact(m.highestFloor()) // nothing happened at the revisions between
	}
	m.history.publish(m.revision.Load())
	m.sessions.lastID += gaps * RestoreGap
}
