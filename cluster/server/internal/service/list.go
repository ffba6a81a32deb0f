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
	reader   *KeyReader
	pacer    *pace.Pacer
}

// NewList starts a list. Its keys count against the call's hold, or against the budget.
func (s *Service) NewList(r kv.Range, hold *admission.Hold, budget Pinner) *List {
	return &List{
		s: s, remaining: r, limited: r.Limit > 0, more: true, reader: s.NewKeyReader(hold, budget),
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
func (l *List) readPart() (f *Failure) {
	var result kv.RangeResult
	r, first := l.remaining, l.revision == 0
	l.buffered = nil // its array holds the last part's values
	if first && l.reserveAll(&r) {
		result, f = l.s.ReadRange(&r)
	} else {
		result, f = l.reader.ReadPart(r)
	}
	if f != nil {
		return f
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

// reserveAll reports whether to read all keys at once, and then limits r to those that it has
// reserved memory for. That is needed if the store keeps no history, since any write would make the
// list's revision unreadable.
func (l *List) reserveAll(r *kv.Range) bool {
	m := l.s.Backend.Machine()
	if limits := m.Limits(); r.CountOnly || limits.HistoryBytes > 0 && limits.HistoryMillis > 0 {
		return false
	}
	counting := *r
	counting.CountOnly = true
	counted, err := m.Range(&counting)
	keys := int(counted.Count)
	keys += min(keys+unreservedKeysMax, ListPartKeys) // keys may be created after the count
	if l.limited {
		keys = min(keys, r.Limit)
	}
	if err != nil || keys > ListedKeysMax {
		return false
	}
	spared := keys <= 2*ListPartKeys && l.reader.hold.CoverIfSpare(resultBytes(keys, 0))
	if !spared && !l.reader.budget.Pin(l.s.LookupBytes(keys)+ListPageBytes, l.s.RequestTimeout) {
		return false
	}
	r.Limit = keys
	return true
}

// ContinueAfter narrows a range to the keys that follow key in the range's direction.
func ContinueAfter(r *kv.Range, key []byte) {
	if r.Reverse {
		r.End = key
		return
	}
	r.Key = append(key[:len(key):len(key)], 0)
}
