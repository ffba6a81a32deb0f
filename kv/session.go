package kv

import (
	"cmp"
	"math/bits"
	"slices"
)

// storedResult is the stored result of a command, from which a retry is answered. The command's
// hash distinguishes a retry from another command with the same sequence number or request key.
type storedResult struct {
	sequence uint64
	// commandHash identifies the command; see Machine.commandHash.
	commandHash                                    uint64
	revision, createRevision, modRevision, version uint64
	status                                         Status // OK or ConditionFailed
	existed                                        bool
	// txn marks the outcome of a transaction. createRevision then holds Result.Branch, and
	// modRevision holds Result.Changed.
	txn bool
	// leased marks the outcome of a put with a time to live. modRevision then holds the lease id,
	// and the key's mod revision equals revision.
	leased bool
}

// flags encodes the stored result's booleans as one byte, for snapshots and hashes.
func (o *storedResult) flags() byte { return byte(bit(o.existed) | bit(o.txn)<<1 | bit(o.leased)<<2) }

// setFlags sets the stored result's booleans from a byte that the method flags encoded. It returns
// false for an impossible combination.
func (o *storedResult) setFlags(flags byte) bool {
	o.existed, o.txn, o.leased = flags&1 != 0, flags&2 != 0, flags&4 != 0
	return flags <= 5
}

func outcomeOf(r *Result, sequence, command uint64, txn bool) storedResult {
	if txn {
		return storedResult{
			sequence: sequence, commandHash: command, revision: r.Revision, createRevision: r.Branch,
			modRevision: r.Changed, status: r.Status, txn: true,
		}
	}
	return storedResult{
		sequence: sequence, commandHash: command, revision: r.Revision, createRevision: r.CreateRevision,
		modRevision: cmp.Or(r.Lease, r.ModRevision), version: r.Version,
		status: r.Status, existed: r.Existed, leased: r.Lease != 0,
	}
}

func (o *storedResult) result() Result {
	if o.txn {
		return Result{
			Status: o.status, Replayed: true, Revision: o.revision, Branch: o.createRevision, Changed: o.modRevision,
		}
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

// session holds the outcomes of one client's unacknowledged commands, so that a retry does not take
// effect twice.
type session struct {
	id    uint64 // 0 marks a free entry
	nonce [NonceBytes]byte
	// floor is the lowest sequence number that is not acknowledged. It starts at 1 and never falls.
	floor uint64
	// ring is a ring buffer that holds each stored result at its sequence number modulo len(ring).
	// The length is a power of two, and no more than Options.SessionWindow needs. An element counts
	// as empty if its sequence number is acknowledged (below the field floor) or is not the one
	// looked up, so an acknowledgement needs no cleanup.
	ring []storedResult
	// ringCapture is the number of snapshots started (sessionTable.captures) when the session's
	// buffer of stored results (ring) was last copied or created. If that number has grown since, a
	// snapshot may share the buffer.
	ringCapture uint64
	// older and newer link the entries in LRU order, with -1 at both ends. In a free entry, newer
	// is the next free one.
	older, newer int32
	// reserved is the number of results that ring has space for, or may need space for once the
	// commands that ReserveResult has admitted are applied. It is not replicated state.
	reserved int
}

// These are sizes in memory, from which Options.SessionBytesMax is computed. A test checks them
// against the real sizes of the types.
const (
	outcomeBytes  = 56
	sessionBytes  = 80 + 2*mapEntryBytes
	mapEntryBytes = 56 // an entry of byID or byNonce, with the map's spare capacity

	ringLengthMin = 4
)

// ringLength returns the length, a power of two, of a ring buffer that holds the results of span
// consecutive sequence numbers.
func ringLength(span int) int {
	return max(ringLengthMin, 1<<bits.Len(uint(span-1)))
}

// outcome returns the stored result of a sequence number that the client has not acknowledged yet,
// or nil if there is none.
func (s *session) outcome(sequence uint64) *storedResult {
	if len(s.ring) == 0 {
		return nil
	}
	if o := &s.ring[sequence&uint64(len(s.ring)-1)]; o.sequence == sequence {
		return o
	}
	return nil
}

// record stores a command's result in the session, and grows the ring buffer if necessary. The
// result's sequence number must be unacknowledged, and less than Options.SessionWindow above the
// lowest unacknowledged one.
func (s *session) record(o storedResult) {
	if length := ringLength(int(o.sequence - s.floor + 1)); length > len(s.ring) {
		s.growRing(length)
	}
	s.ring[o.sequence&uint64(len(s.ring)-1)] = o
}

func (s *session) growRing(length int) {
	ring := make([]storedResult, length)
	for i := range s.ring {
		if o := &s.ring[i]; o.sequence >= s.floor {
			ring[o.sequence&uint64(length-1)] = *o
		}
	}
	s.ring = ring
}

// outcomes calls visit for each stored outcome, by ascending sequence number.
func (s *session) outcomes(visit func(*storedResult)) {
	for span := range uint64(len(s.ring)) {
		if o := s.outcome(s.floor + span); o != nil {
			visit(o)
		}
	}
}

// sessionTable holds all client sessions in LRU order. The sessions are values in one slice, so a
// snapshot copies them in one sweep. A session's ring buffer of stored results is copied only on
// its first write after that.
type sessionTable struct {
	entries        []session
	byID           map[uint64]int32 // never iterated, for determinism
	byNonce        map[[NonceBytes]byte]int32
	oldest, newest int32 // ends of the LRU list; -1 if it is empty
	free           int32 // first unused index in entries; -1 if there is none
	count          int
	// slots is the total length of all sessions' ring buffers, and so an upper bound on the number
	// of stored results.
	slots    int
	reserved int    // results that memory is reserved for, in all sessions
	lastID   uint64 // the last session id assigned
	captures uint64 // number of snapshots that have copied the table
	evicted  uint64
	captured bool // a snapshot in progress shares the sessions' stored results
}

func newSessions() sessionTable {
	return sessionTable{
		byID:    make(map[uint64]int32),
		byNonce: make(map[[NonceBytes]byte]int32),
		oldest:  -1, newest: -1, free: -1,
	}
}

// open returns the session with the given nonce; replayed is true if it existed. Otherwise open
// creates one, and evicts the least recently used sessions to stay within sessionsMax.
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

// add inserts a session as the most recently used one, and returns its index in t.entries.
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

// touch marks the session t.entries[entry] as the most recently used one.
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

// record stores a command's result in a session, and returns the bytes that it allocated. If a
// snapshot may be reading the session's ring buffer of results, record copies that buffer first.
func (t *sessionTable) record(s *session, o storedResult) (allocated int) {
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

// sessionsCapture is a copy of the session table at the start of a snapshot.
type sessionsCapture struct {
	entries []session
	oldest  int32
	count   int
	lastID  uint64
}

// capture copies the session table for a snapshot, at 80 bytes a session. Each session's ring
// buffer of stored results is shared with the copy until the session's next write.
func (t *sessionTable) capture() sessionsCapture {
	t.captures++
	t.captured = true
	return sessionsCapture{slices.Clone(t.entries), t.oldest, t.count, t.lastID}
}

// release records that the snapshot has ended, so that writes need not copy a session's stored
// results first.
func (t *sessionTable) release() { t.captured = false }

// eachByAge calls visit for each session, from the least to the most recently used.
func (t *sessionTable) eachByAge(visit func(*session)) {
	for entry := t.oldest; entry >= 0; entry = t.entries[entry].newer {
		visit(&t.entries[entry])
	}
}
