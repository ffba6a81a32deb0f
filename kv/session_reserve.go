package kv

// ringLengthFree is how many stored results any session may keep without reserving memory through
// ReserveResult. For the default number of sessions, that is 15 MB in total.
const ringLengthFree = 64

// ReserveResult is admission control for the node that proposes a command. It reserves memory for
// the command's result in its session, and reports false if the results of all sessions would
// exceed bytesMax. A session keeps one result for each unacknowledged command, so a refused command
// fits once the client has received its earlier responses. The reservation lasts as long as the
// session, and affects no result. Writer only.
func (m *Machine) ReserveResult(c *Command, bytesMax int64) bool {
	if c.Session == 0 || c.Kind == CloseSession || c.Sequence-c.Acknowledged < ringLengthFree {
		return true
	}
	t := &m.sessions
	entry, open := t.byID[c.Session]
	if !open {
		// Admit the command of an expired session, which stores no result. Refuse that of a session
		// that is not opened yet, for which nothing can be reserved.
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

// reserve raises a session's memory reservation to length stored results. A reservation never
// shrinks.
func (t *sessionTable) reserve(s *session, length int) {
	if length > s.reserved {
		t.reserved += length - s.reserved
		s.reserved = length
	}
}
