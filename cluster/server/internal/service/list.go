package service

import (
	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/internal/lib/pace"
	"github.com/lockstepdb/lockstep/kv"
)

// List iterates over a range of any size at one revision. It reads many keys from the store at a
// time (a part), and returns them in pages of bounded size.
type List struct {
	s         *Service
	remaining kv.Range // the part of the range that has not been read
	limited   bool     // the client set a limit, of which remaining.Limit is left
	// buffered has the keys that were read from the store and not yet returned.
	buffered []kv.KeyValue
	more     bool   // the range has keys after those in buffered
	revision uint64 // at which all keys are read; 0 before the first read
	count    uint64 // keys in the entire range
	pin      func(bytes int64) bool
	pinned   bool
	hold     *admission.Hold
	pacer    *pace.Pacer
}

// NewList starts a list. If it must read many keys at once, it calls pin to reserve their memory
// until the response ends. Otherwise they count against the call's hold.
func (s *Service) NewList(r kv.Range, hold *admission.Hold, pin func(bytes int64) bool) *List {
	return &List{
		s: s, remaining: r, limited: r.Limit > 0, more: true, pin: pin, hold: hold,
		pacer: pace.Begin(s.Backend.Machine().Revision),
	}
}

// Next returns the next page, and whether it is the last.
func (l *List) Next() (page kv.RangeResult, last bool, f *Failure) {
	if l.revision != 0 {
		l.pacer.Yield()
	}
	if len(l.buffered) == 0 {
		if f := l.readPart(); f != nil {
			return page, false, f
		}
	}
	n := 0
	for bytes := 0; n < min(len(l.buffered), PageKeysMax); n++ {
		bytes += len(l.buffered[n].Key) + len(l.buffered[n].Value)
		if bytes > ListPageBytes && n > 0 {
			break
		}
	}
	page = kv.RangeResult{
		Revision: l.revision, Items: l.buffered[:n:n], Count: l.count, More: l.more || n < len(l.buffered),
	}
	l.buffered = l.buffered[n:]
	return page, len(l.buffered) == 0 && (!l.more || l.limited && l.remaining.Limit == 0), nil
}

// readPart reads the next part of the range into buffered.
func (l *List) readPart() *Failure {
	r, first := l.remaining, l.revision == 0
	part := ListPartKeys
	if first {
		part = l.firstPartKeys()
	}
	if !l.limited || r.Limit > part {
		r.Limit = part
	}
	result, f := l.s.ReadRange(&r)
	if f != nil {
		return f
	}
	if bytes := int64(len(result.Items) * KeyBytes); !l.pinned && !l.hold.CoverIfSpare(bytes) {
		// Drop the keys, and read them again when there is memory for them and for a page.
		if l.pinned = l.pin(bytes + ListPageBytes); !l.pinned {
			return BudgetFull(l.s.Leaving)
		}
		return l.readPart()
	}
	if first {
		l.revision, l.count = result.Revision, result.Count
		l.remaining.Revision = result.Revision
	}
	l.buffered, l.more = result.Items, result.More
	if n := len(result.Items); n > 0 {
		if l.limited {
			l.remaining.Limit -= n
		}
		ContinueAfter(&l.remaining, result.Items[n-1].Key)
	}
	return nil
}

// firstPartKeys returns how many keys to read first. If the store keeps no history, any write would
// make the list's revision unreadable. Then all keys are read at once, provided that there is
// memory for them.
func (l *List) firstPartKeys() int {
	m := l.s.Backend.Machine()
	if l.remaining.CountOnly || m.Compacted() < m.Revision() {
		return ListPartKeys
	}
	counting := l.remaining
	counting.CountOnly = true
	counted, err := m.Range(&counting)
	if err != nil || counted.Count <= ListPartKeys {
		return ListPartKeys
	}
	wanted := counted.Count + ListPartKeys // keys may be created after the count
	if l.limited {
		wanted = min(wanted, uint64(l.remaining.Limit))
	}
	if wanted > ListedKeysMax || l.pinned || !l.pin(l.s.LookupBytes(int(wanted))) {
		return ListPartKeys
	}
	l.pinned = true
	return int(wanted)
}

// ContinueAfter narrows a range to the keys that follow key in the range's direction.
func ContinueAfter(r *kv.Range, key []byte) {
	if r.Reverse {
		r.End = key
		return
	}
	r.Key = append(key[:len(key):len(key)], 0)
}
