package kv

import (
	"cmp"
	"math/bits"
	"slices"
)

// outcome is the result of one sequence number, and what tells its command from another one.
type outcome struct {
	sequence                                       uint64
	command                                        uint64 // hash of the command, see commandHash
	revision, createRevision, modRevision, version uint64
	status                                         Status // OK or ConditionFailed
	existed                                        bool
	// txn: it is a transaction's, whose Branch is in createRevision and Changed in modRevision.
	txn bool
	// leased: it is that of a put with a time to live, whose lease is in modRevision. The key's mod
	// revision equals revision then.
	leased bool
}

// flags is the byte that snapshots and digests have for an outcome's booleans.
func (o *outcome) flags() byte { return byte(bit(o.existed) | bit(o.txn)<<1 | bit(o.leased)<<2) }

// setFlags is the inverse of flags. It returns false if no outcome has these flags.
func (o *outcome) setFlags(flags byte) bool {
	o.existed, o.txn, o.leased = flags&1 != 0, flags&2 != 0, flags&4 != 0
	return flags <= 5
}

func outcomeOf(r *Result, sequence, command uint64, txn bool) outcome {
	if txn {
		return outcome{sequence: sequence, command: command, revision: r.Revision, createRevision: r.Branch, modRevision: r.Changed, status: r.Status, txn: true}
	}
	return outcome{
		sequence: sequence, command: command, revision: r.Revision, createRevision: r.CreateRevision,
		modRevision: cmp.Or(r.Lease, r.ModRevision), version: r.Version,
		status: r.Status, existed: r.Existed, leased: r.Lease != 0,
	}
}

func (o *outcome) result() Result {
	if o.txn {
		return Result{Status: o.status, Replayed: true, Revision: o.revision, Branch: o.createRevision, Changed: o.modRevision}
	}
	r := Result{
		Status: o.status, Existed: o.existed, Replayed: true, Revision: o.revision,
		CreateRevision: o.createRevision, ModRevision: o.modRevision, Version: o.version,
	}
	if o.leased {
		r.Lease, r.ModRevision = o.modRevision, o.revision
	}
	return r
}

// session is a client's: what it sent and may send again.
type session struct {
	id    uint64 // 0: the entry is free
	nonce [NonceBytes]byte
	// floor is the lowest sequence number that may still be used, from 1. It never falls.
	floor uint64
	// ring holds the outcome of a sequence number at number mod length. Its length is a power of two, no more than the
	// window needs; entries below floor or of another number count as empty, so that raising the floor is one store.
	ring []outcome
	// ringCapture is the freeze after which ring became this session's own again.
	ringCapture uint64
	// older and newer are entries in the order of use, -1 at the ends. A free entry's newer is the next free one.
	older, newer int32
	// reserved is the length of ring, or what it may grow to by admitted commands; not state.
	reserved int
}

// Sizes in memory, for Options.SessionBytesMax; a test holds them against the types.
const (
	outcomeBytes  = 56
	sessionBytes  = 80 + 2*mapEntryBytes
	mapEntryBytes = 56 // an entry of byID or byNonce, spare room included

	ringLengthMin = 4
)

// ringLength is the length of a ring that holds span numbers.
func ringLength(span int) int {
	return max(ringLengthMin, 1<<bits.Len(uint(span-1)))
}

// outcome returns what is known of a sequence number at or above the floor, nil if nothing.
func (s *session) outcome(sequence uint64) *outcome {
	if len(s.ring) == 0 {
		return nil
	}
	if o := &s.ring[sequence&uint64(len(s.ring)-1)]; o.sequence == sequence {
		return o
	}
	return nil
}

// record keeps an outcome whose number is at or above the floor and within the window.
func (s *session) record(o outcome) {
	if length := ringLength(int(o.sequence - s.floor + 1)); length > len(s.ring) {
		s.growRing(length)
	}
	s.ring[o.sequence&uint64(len(s.ring)-1)] = o
}

func (s *session) growRing(length int) {
	ring := make([]outcome, length)
	for i := range s.ring {
		if o := &s.ring[i]; o.sequence >= s.floor {
			ring[o.sequence&uint64(length-1)] = *o
		}
	}
	s.ring = ring
}

// outcomes calls visit for what is kept, by rising sequence number.
func (s *session) outcomes(visit func(*outcome)) {
	for span := range uint64(len(s.ring)) {
		if o := s.outcome(s.floor + span); o != nil {
			visit(o)
		}
	}
}

// sessionTable is the session table. Entries are values in one slice, so that a freeze copies them in one sweep; the rings
// they refer to are copied when they are first written after it.
type sessionTable struct {
	entries        []session
	byID           map[uint64]int32 // looked up only, never ranged over
	byNonce        map[[NonceBytes]byte]int32
	oldest, newest int32 // by use; -1 when there is none
	free           int32 // -1 when there is none
	count          int
	slots          int    // in all rings: no fewer than there are outcomes
	reserved       int    // the sum over all sessions
	lastID         uint64 // the last id given
	captures       uint64 // how often the table was captured
	evicted        uint64
	captured       bool // a capture is being read: rings of before it must not change
}

func newSessions() sessionTable {
	return sessionTable{
		byID:    make(map[uint64]int32),
		byNonce: make(map[[NonceBytes]byte]int32),
		oldest:  -1, newest: -1, free: -1,
	}
}

// open returns the nonce's session, or a new one after evicting until there is room. replayed says that it was there.
func (t *sessionTable) open(nonce [NonceBytes]byte, sessionsMax int) (id uint64, replayed bool) {
	if entry, ok := t.byNonce[nonce]; ok {
		t.touch(entry)
		return t.entries[entry].id, true
	}
	for t.count >= sessionsMax {
		t.close(t.oldest)
		t.evicted++
	}
	t.lastID++
	t.add(session{id: t.lastID, nonce: nonce, floor: 1})
	return t.lastID, false
}

// add appends a session as the one used last.
func (t *sessionTable) add(s session) int32 {
	entry := t.free
	if entry >= 0 {
		t.free = t.entries[entry].newer
	} else {
		entry = int32(len(t.entries))
		t.entries = append(t.entries, session{})
	}
	s.ringCapture = t.captures
	t.entries[entry] = s
	t.byID[s.id] = entry
	t.byNonce[s.nonce] = entry
	t.count++
	t.slots += len(s.ring)
	t.reserve(&t.entries[entry], len(s.ring))
	t.link(entry)
	return entry
}

func (t *sessionTable) close(entry int32) {
	t.unlink(entry)
	s := &t.entries[entry]
	t.slots -= len(s.ring)
	t.reserved -= s.reserved
	delete(t.byID, s.id)
	delete(t.byNonce, s.nonce)
	*s = session{newer: t.free}
	t.free = entry
	t.count--
}

// touch makes an entry the one used last.
func (t *sessionTable) touch(entry int32) {
	if t.newest != entry {
		t.unlink(entry)
		t.link(entry)
	}
}

func (t *sessionTable) link(entry int32) {
	s := &t.entries[entry]
	s.older, s.newer = t.newest, -1
	if t.newest >= 0 {
		t.entries[t.newest].newer = entry
	} else {
		t.oldest = entry
	}
	t.newest = entry
}

func (t *sessionTable) unlink(entry int32) {
	s := &t.entries[entry]
	if s.older >= 0 {
		t.entries[s.older].newer = s.newer
	} else {
		t.oldest = s.newer
	}
	if s.newer >= 0 {
		t.entries[s.newer].older = s.older
	} else {
		t.newest = s.older
	}
}

// record keeps an outcome, and returns the bytes that it allocated for that. A ring that a capture
// may be reading is copied first.
func (t *sessionTable) record(s *session, o outcome) (allocated int) {
	length := len(s.ring)
	if t.captured && s.ringCapture != t.captures {
		s.ring = slices.Clone(s.ring)
		s.ringCapture = t.captures
		allocated = length * outcomeBytes
	}
	s.record(o)
	if len(s.ring) > length {
		t.slots += len(s.ring) - length
		allocated += len(s.ring) * outcomeBytes
		t.reserve(s, len(s.ring))
	}
	return allocated
}

// sessionsCapture is the session table at one moment.
type sessionsCapture struct {
	entries []session
	oldest  int32
	count   int
	lastID  uint64
}

// capture costs one copy of the entries: 80 bytes each, not of their results.
func (t *sessionTable) capture() sessionsCapture {
	t.captures++
	t.captured = true
	return sessionsCapture{slices.Clone(t.entries), t.oldest, t.count, t.lastID}
}

// release says that the capture is not read any more.
func (t *sessionTable) release() { t.captured = false }

// eachByAge calls visit from the session used longest ago to the one used last.
func (t *sessionTable) eachByAge(visit func(*session)) {
	for entry := t.oldest; entry >= 0; entry = t.entries[entry].newer {
		visit(&t.entries[entry])
	}
}
