package kv

import "errors"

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
	machine  *Machine
	after    uint64   // the revision after which it began
	next     uint64   // number of the next write in the history
	end      uint64   // the number after the last write that is known to be complete
	now, was *version // of the change that it is at
	err      error
}

// Changes reads what changed after a revision, which may be one that does not exist yet. It returns a *CompactedError if the store can't be read at that
// revision any more, or ErrReleased. Safe for concurrent use.
func (m *Machine) Changes(after uint64) (ChangeReader, error) { return m.changes(after, false) }

// RetainedChanges is like Changes, but reaches back to OldestChange. Nodes with the same state may differ in that.
func (m *Machine) RetainedChanges(after uint64) (ChangeReader, error) { return m.changes(after, true) }

// OldestChange is the revision from which this node has all changes. That is Compacted, or the next one if that revision was very large or came by a
// snapshot. Safe for concurrent use.
func (m *Machine) OldestChange() uint64 {
	if floor := m.floor.Load(); floor != noHistory && m.bareFloor.Load() < floor {
		return floor
	}
	return m.compacted() + 1
}

func (m *Machine) changes(after uint64, retained bool) (ChangeReader, error) {
	r := ChangeReader{machine: m, after: after, end: m.history.complete.Load().end}
	r.next = m.history.search(after, r.end)
	// Only now: what was forgotten during the search was taken for older than it is.
	if m.Released() {
		r.err = ErrReleased
	} else if floor := m.compacted(); after < floor && (!retained || after+1 < m.OldestChange()) {
		r.err = &CompactedError{Requested: after, Oldest: floor}
	}
	return r, r.err
}

// NextChanges reads the changes after the revision that it returns, which is the newest one. Safe for concurrent use.
func (m *Machine) NextChanges() (r ChangeReader, revision uint64) {
	c := m.history.complete.Load()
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
	if now, was = w.now.Load(), w.was.Load(); now == nil || was == nil {
		return nil, nil
	}
	return now, was
}

// Next goes to the next change. It returns false if there is none yet, or Err says why not.
func (r *ChangeReader) Next() bool {
	h := &r.machine.history
	for r.err == nil {
		if r.next == r.end {
			if r.end = h.complete.Load().end; r.next == r.end {
				break
			}
		}
		if r.now, r.was = h.load(r.next); r.now == nil {
			if r.err = ErrReleased; !r.machine.Released() {
				r.err = &CompactedError{Requested: r.after, Oldest: r.machine.compacted()}
			}
			break
		}
		r.next++
		if r.now.modRevision > r.after {
			return true
		}
	}
	r.now, r.was = nil, nil
	return false
}

// Err is a *CompactedError if the floor of the history has overtaken the reader, with the revision after which it began; or ErrReleased.
func (r *ChangeReader) Err() error { return r.err }

// Key is that of the change.
func (r *ChangeReader) Key() []byte { return r.now.key() }

// Revision is that of the change.
func (r *ChangeReader) Revision() uint64 { return r.now.modRevision }

// Deleted says that the change is a delete.
func (r *ChangeReader) Deleted() bool { return r.now.deleted() }

// Last says that no change of the same revision follows.
func (r *ChangeReader) Last() bool {
	if r.next == r.end {
		return true
	}
	next, _ := r.machine.history.load(r.next)
	return next != nil && next.modRevision != r.now.modRevision // if the next one is forgotten, Next says so
}

// Before returns a reader whose next change is the one that this reader is at.
func (r *ChangeReader) Before() ChangeReader {
	before := *r
	before.now, before.was = nil, nil // a reader that waits keeps no value alive
	before.next--
	return before
}

// Change returns the change.
func (r *ChangeReader) Change() *Change {
	if r.now.deleted() {
		return &Change{KeyValue: KeyValue{Key: r.now.key(), Item: Item{ModRevision: r.now.modRevision}}, Deleted: true, Previous: r.previous()}
	}
	return &Change{KeyValue: KeyValue{r.now.key(), r.now.item()}, Previous: r.previous()}
}

func (r *ChangeReader) previous() *KeyValue {
	if r.was.deleted() {
		return nil
	}
	return &KeyValue{r.was.key(), r.was.item()}
}
