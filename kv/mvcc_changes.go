package kv

import (
	"errors"

	"github.com/cespare/xxhash/v2"
)

// ErrReleased ends a ChangeReader whose machine was released: the machine that takes its place has the changes that follow.
var ErrReleased = errors.New("kv: the machine was released")

// Change is one write of a key, as watchers see it. It and what it refers to must not be changed: all watchers share it.
type Change struct {
	KeyValue           // of a delete: Key and ModRevision alone
	Deleted  bool      // the key was deleted
	Previous *KeyValue // what the key was before; nil: it was not there
}

// ChangeReader goes through the changes of the history, in the order of their revisions and within one in the order in which they were made, which is
// the same on every node. It reads beside the writer without a lock, and is for one goroutine at a time. A copy continues by itself.
//
//	for r.Next() {
//		use(r.Change())
//	}
//	return r.Err()
//
// Next returns false only between two revisions, or with an error. It may be called again later: there may be more.
type ChangeReader struct {
	machine           *Machine
	after             uint64   // the revision after which it began
	next              uint64   // number of the next write in the history
	end               uint64   // the number after the last write that is known to be complete
	current, replaced *version // of the change that it is at
	err               error
}

// Changes reads what changed after a revision, which may be one that does not exist yet. It returns a *CompactedError if the store can't be read at that
// revision any more, or ErrReleased. Safe for concurrent use.
func (m *Machine) Changes(after uint64) (ChangeReader, error) { return m.changes(after, false) }

// RetainedChanges is like Changes, but reaches back to OldestChange. Nodes with the same state may differ in that.
func (m *Machine) RetainedChanges(after uint64) (ChangeReader, error) { return m.changes(after, true) }

// OldestChange is the revision from which this node has all changes. That is Compacted, or the next one if that revision was very large or came by a
// snapshot. Safe for concurrent use.
func (m *Machine) OldestChange() uint64 {
	if floor := m.floor.Load(); floor != noHistory && m.incompleteFloor.Load() < floor {
		return floor
	}
	return m.compacted() + 1
}

func (m *Machine) changes(after uint64, retained bool) (ChangeReader, error) {
	r := ChangeReader{machine: m, after: after, end: m.history.applied.Load().end}
	r.next = m.history.search(after, r.end)
	// Only now: what was forgotten during the search was taken for older than it is.
	if m.Released() {
		r.err = ErrReleased
	} else if floor := m.compacted(); after < floor && (!retained || after+1 < m.OldestChange()) {
		r.err = &CompactedError{Requested: after, Oldest: floor}
	}
	return r, r.err
}

// CompactedByRequest is the revision of the last client's Compact that this machine has applied,
// as opposed to a floor that the limits have raised. It is not part of the state: a machine that
// was restored from a snapshot begins with 0. Safe for concurrent use.
func (m *Machine) CompactedByRequest() uint64 { return m.requestedFloor.Load() }

// RetainChanges keeps the changes after a revision in memory for ChangeReaders that are open, even
// below the floor, until more than bytesMax were put after them. Deletes don't count, since what
// they keep was in memory before. The writer never waits. Each call replaces the one before;
// math.MaxUint64 retains nothing. Safe for concurrent use.
func (m *Machine) RetainChanges(after, bytesMax uint64) {
	m.watchBytesMax.Store(bytesMax)
	m.watchRevision.Store(after)
}

// putBytes is the memory that a write adds to the store, as RetainChanges counts it.
func (v *version) putBytes() uint64 {
	if v.deleted() {
		return 0
	}
	return uint64(v.dataBytes()) - v.reusedBytes()
}

// KeyVersionsMax is how many newer versions of a key KeyChanges walks through, to bound its time.
const KeyVersionsMax = 1024

// KeyChanges finds the changes of one key from a revision on that is not above the floor. That is
// possible if the key exists at the floor, and has not changed between the two revisions.
//
// first is the key's put at exactly that revision, without Previous; nil if there was none. The
// reader has all later changes of the key, among some of other keys. The error is a
// *CompactedError if a change may be missing, or ErrReleased. Safe for concurrent use.
func (m *Machine) KeyChanges(key []byte, from uint64) (first *Change, r ChangeReader, _ error) {
	r, _ = m.NextChanges() // before the lookup, so that it has every write that the lookup misses
	r.after = max(r.after, from)
	number, tag := m.locate(xxhash.Sum64(key))
	shard := &m.shards[number]
	shard.mu.RLock()
	_, v := shard.table.find(&m.cells, tag, key)
	shard.mu.RUnlock()

	floor, next := m.compacted(), uint64(0)
	for n := 0; v != nil && v.modRevision > floor && n < KeyVersionsMax; n++ {
		next, v = v.modRevision, m.history.predecessor(v)
	}
	if next != 0 {
		r, _ = m.Changes(next - 1)
	}
	// A restore skips revisions, under which a client may have seen changes that the backup lacks.
	restored := floor-from > RestoreGap/2
	switch {
	case m.Released():
		r.err = ErrReleased
	case v == nil || v.deleted() || v.modRevision > from || restored:
		r.err = &CompactedError{Requested: from - 1, Oldest: floor}
	case v.modRevision == from && r.err == nil:
		first = &Change{KeyValue: KeyValue{v.key(), v.item()}}
	}
	return first, r, r.err
}

// NextChanges reads the changes after the revision that it returns, which is the newest one. Safe for concurrent use.
func (m *Machine) NextChanges() (r ChangeReader, revision uint64) {
	c := m.history.applied.Load()
	return ChangeReader{machine: m, after: c.revision, next: c.end, end: c.end}, c.revision
}

// search returns the number of the first write after a revision, end if there is none before it. Most readers are near the end.
func (h *history) search(revision, end uint64) uint64 {
	isAfter := func(number uint64) bool {
		now, _ := h.load(number)
		return now != nil && now.modRevision > revision
	}
	low, high := uint64(0), end
	for step := uint64(1); high > 0; step *= 2 {
		probe := high - min(high, step)
		if !isAfter(probe) {
			low = probe + 1
			break
		}
		high = probe
	}
	for low < high {
		if middle := low + (high-low)/2; isAfter(middle) {
			high = middle
		} else {
			low = middle + 1
		}
	}
	return high
}

// load returns a write and what it replaced, nil if it is forgotten. Safe for concurrent use for numbers below complete.
func (h *history) load(number uint64) (now, was *version) {
	w := h.at(number)
	if w == nil {
		return nil, nil
	}
	if now, was = w.current.Load(), w.replaced.Load(); now == nil || was == nil {
		return nil, nil
	}
	return now, was
}

// Next goes to the next change. It returns false if there is none yet, or Err says why not.
func (r *ChangeReader) Next() bool {
	h := &r.machine.history
	for r.err == nil {
		if r.next == r.end {
			if r.end = h.applied.Load().end; r.next == r.end {
				break
			}
		}
		if r.current, r.replaced = h.load(r.next); r.current == nil {
			if r.err = ErrReleased; !r.machine.Released() {
				r.err = &CompactedError{Requested: r.after, Oldest: r.machine.compacted()}
			}
			break
		}
		r.next++
		if r.current.modRevision > r.after {
			return true
		}
	}
	r.current, r.replaced = nil, nil
	return false
}

// Err is a *CompactedError if the floor of the history has overtaken the reader, with the revision after which it began; or ErrReleased.
func (r *ChangeReader) Err() error { return r.err }

// Key is that of the change.
func (r *ChangeReader) Key() []byte { return r.current.key() }

// Revision is that of the change.
func (r *ChangeReader) Revision() uint64 { return r.current.modRevision }

// Deleted says that the change is a delete.
func (r *ChangeReader) Deleted() bool { return r.current.deleted() }

// Last says that no change of the same revision follows.
func (r *ChangeReader) Last() bool {
	if r.next == r.end {
		return true
	}
	next, _ := r.machine.history.load(r.next)
	return next != nil && next.modRevision != r.current.modRevision // if the next one is forgotten, Next says so
}

// Before returns a reader whose next change is the one that this reader is at.
func (r *ChangeReader) Before() ChangeReader {
	before := *r
	before.current, before.replaced = nil, nil // a reader that waits keeps no value alive
	before.next--
	return before
}

// Change returns the change.
func (r *ChangeReader) Change() *Change {
	if r.current.deleted() {
		return &Change{KeyValue: KeyValue{Key: r.current.key(), Item: Item{ModRevision: r.current.modRevision}}, Deleted: true, Previous: r.previous()}
	}
	return &Change{KeyValue: KeyValue{r.current.key(), r.current.item()}, Previous: r.previous()}
}

func (r *ChangeReader) previous() *KeyValue {
	if r.replaced.deleted() {
		return nil
	}
	return &KeyValue{r.replaced.key(), r.replaced.item()}
}
