package kv

import (
	"github.com/cespare/xxhash/v2"
)

// StateHash returns a hash of the complete replicated state: keys, values, metadata, revision,
// applied index, the sessions with their results and LRU order, the session id counter, settings,
// leases and history. Equal states have equal hashes, whatever their layout in memory. It reads
// everything, so it is meant for tests, the simulator and comparing nodes. Writer only.
func (m *Machine) StateHash() uint64 { return new(StateHasher).Hash(m) }

// StateHasher computes a machine's StateHash repeatedly at a lower cost. It caches the hashes of
// the writes in the history, which are immutable.
type StateHasher struct {
	m       *Machine
	history historyDigests
	parts   StateParts
}

// StateParts holds intermediate results of a state's hash, each after one more part of the state.
type StateParts [len(statePartNames)]uint64

// statePartNames lists the parts of a state in the order in which they are hashed.
var statePartNames = [...]string{"keys", "sessions", "settings or log time", "request keys", "leases", "limits", "history"}

// FirstDifference names the first part in which two states differ, or returns "" if they are equal.
func (p *StateParts) FirstDifference(other *StateParts) string {
	for i, name := range statePartNames {
		if p[i] != other[i] {
			return name
		}
	}
	return ""
}

// Parts returns the intermediate results of the last call of Hash.
func (h *StateHasher) Parts() StateParts { return h.parts }

// Hash returns the same value as m.StateHash.
func (h *StateHasher) Hash(m *Machine) uint64 {
	if h.m != m {
		*h = StateHasher{m: m}
	}
	var sum uint64 // a sum of hashes, so the order of the items is irrelevant
	var d digest
	m.each(func(v *version) { sum += d.item(v) })
	d.start()
	d.numbers(sum, m.revision.Load(), m.applied.Load(), uint64(m.keys), uint64(m.dataBytes))
	d.endPart()
	d.numbers(m.sessions.lastID, uint64(m.sessions.count))
	m.sessions.eachByAge(d.session)
	d.endPart()
	m.settingsDigest(&d)
	if m.version > 1 {
		d.numbers(h.history.sum(&m.store))
	}
	d.endPart()
	h.parts = d.parts
	return d.hash.Sum64()
}

// digest feeds parts of the state into an xxhash, for StateHash.
type digest struct {
	hash   xxhash.Digest
	buffer [8 * 8]byte
	parts  StateParts
	ended  int // the number of parts that endPart has recorded
}

// endPart records the hash so far as that of the next of statePartNames.
func (d *digest) endPart() {
	d.parts[d.ended] = d.hash.Sum64()
	d.ended++
}

func (d *digest) start() { d.hash.Reset() }

func (d *digest) numbers(values ...uint64) {
	d.hash.Write(appendUint64s(d.buffer[:0], values...))
}

func (d *digest) item(v *version) uint64 {
	d.start()
	d.numbers(uint64(v.keyBytes()), v.createRevision, v.modRevision, v.version())
	d.hash.Write(v.data())
	if lease := v.lease(); lease != 0 {
		d.numbers(lease)
	}
	return d.hash.Sum64()
}

func (d *digest) session(s *session) {
	d.numbers(s.id, s.floor)
	d.hash.Write(s.nonce[:])
	s.outcomes(d.outcome)
	d.numbers(0) // terminates the outcomes: no sequence number is 0
}

func (d *digest) outcome(o *storedResult) {
	d.numbers(o.sequence, o.commandHash, o.revision, o.createRevision, o.modRevision, o.version, uint64(o.status),
		uint64(o.flags()))
}

// bit returns 1 for true and 0 for false.
func bit(b bool) uint64 {
	if b {
		return 1
	}
	return 0
}
