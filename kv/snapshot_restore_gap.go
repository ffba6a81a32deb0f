package kv

const (
	// RestoreGap is the unit by which a restore from a backup advances the revision and the session
	// ids (see SkipAhead), so that the new cluster does not reuse the old one's numbers. It is more
	// than a cluster writes in months, and 9,000 gaps fit into the integers that a float64
	// represents exactly.
	RestoreGap = 1_000_000_000_000
	// gapsRevisionMax is the highest revision that a restore may reach by skipping several
	// RestoreGaps; beyond it, a restore skips only one. JSON clients that read numbers as float64
	// lose digits above 2^53. Half of that range is reserved for later restores, which must remain
	// possible whatever was skipped before.
	gapsRevisionMax = 1 << 52
)

// GapsMax returns the most multiples of RestoreGap by which SkipAhead may advance the revision. It
// is at least 1, and more while the revision stays far below the largest number that JSON clients
// read exactly.
func (m *Machine) GapsMax() uint64 {
	revision := min(m.revision.Load(), gapsRevisionMax)
	return max(1, (gapsRevisionMax-revision)/RestoreGap)
}

// SkipAhead prepares a state restored from a backup to start a new cluster. It advances the
// revision and the last session id by gaps * RestoreGap, where gaps is at most GapsMax. A client
// may hold a revision or session id that the old cluster issued after the backup; the gap ensures
// that the new cluster does not reuse that number for something else. Each cluster restored from
// the same backup needs a different number of gaps. Keys, their revisions and sessions are
// unchanged, and the history starts again. Writer only, before any read.
func (m *Machine) SkipAhead(gaps uint64) {
	m.revision.Add(gaps * RestoreGap)
	if m.version > 1 {
		m.compact(m.highestFloor()) // the skipped revisions have no writes
	}
	m.history.publish(m.revision.Load())
	m.sessions.lastID += gaps * RestoreGap
}
