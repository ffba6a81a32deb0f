package policy

import "encoding/binary"

// session tracks the sequence numbers of the open session. Its id is 0 if no session is open.
type session struct {
	id     uint64
	window uint64
	// floor is the lowest sequence number whose write is not finished, or equals next if all are
	// finished. next is the next number to assign. Writes with numbers between the two may finish
	// in any order. Invariant: floor <= next <= floor+window, because the store accepts a number n
	// only if n < floor+window.
	floor, next uint64
	finished    []bool // indexed by n%window, for floor <= n < next
}

// noSession is the state in which no session is open.
var noSession session

// newSession returns a session whose first sequence number is 1. window is how many sequence
// numbers may be outstanding at once. It is capped at WindowMax, and 0 is raised to 1, since 0
// would block the client permanently.
func newSession(id, window uint64) session {
	window = min(max(window, 1), WindowMax)
	return session{id: id, window: window, floor: 1, next: 1, finished: make([]bool, window)}
}

// take returns the next sequence number, or false if that would be s.window or more above the
// oldest unfinished one.
func (s *session) take() (uint64, bool) {
	if s.isFull() {
		return 0, false
	}
	n := s.next
	s.finished[n%s.window] = false
	s.next++
	return n, true
}

// isFull reports whether no sequence number is free, as is the case without a session.
func (s *session) isFull() bool { return s.next >= s.floor+s.window }

// finish marks a sequence number as finished, and advances s.floor to the lowest number that is not
// finished.
func (s *session) finish(n uint64) {
	s.finished[n%s.window] = true
	for s.floor < s.next && s.finished[s.floor%s.window] {
		s.floor++
	}
}

// nonce identifies a request to open a session. It stays the same until the store has returned the
// session, so that retries do not open further sessions.
type nonce struct {
	drawn bool
	bytes [NonceBytes]byte
}

func (n *nonce) draw(identity, random uint64) {
	n.drawn = true
	binary.BigEndian.PutUint64(n.bytes[:8], identity)
	binary.BigEndian.PutUint64(n.bytes[8:], random)
}
