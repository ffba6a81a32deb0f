package kv

// ringLengthFree is how many results any session may keep without a reservation: 15 MB for the
// default number of sessions.
const ringLengthFree = 64

// ReserveResult is for the node that proposes a command. It reports whether there is room to keep
// the command's result in its session, if all sessions together may take bytesMax for results.
// A session keeps as many results as its client has left unacknowledged, so a refused command
// fits once the client has received its earlier responses. The reservation lasts as long as the
// session, and decides no result. Writer only.
func (m *Machine) ReserveResult(c *Command, bytesMax int64) bool {
	if c.Session == 0 || c.Kind == CloseSession || c.Sequence-c.Acknowledged < ringLengthFree {
		return true
	}
	t := &m.sessions
	entry, open := t.byID[c.Session]
	if !open {
		// One that has expired keeps nothing. One that is still to be opened can't reserve yet.
		return c.Session <= t.lastID
	}
	s := &t.entries[entry]
	floor := min(max(s.floor, c.Acknowledged), c.Sequence)
	length := ringLength(int(min(c.Sequence-floor+1, uint64(m.options.SessionWindow))))
	more := length - max(s.reserved, ringLengthFree)
	if more > 0 && int64(t.reserved+more)*outcomeBytes > bytesMax {
		return false
	}
	t.reserve(s, length)
	return true
}

// reserve notes that a session's ring has this length, or may get it.
func (t *sessionTable) reserve(s *session, length int) {
	if length > s.reserved {
		t.reserved += length - s.reserved
		s.reserved = length
	}
}
