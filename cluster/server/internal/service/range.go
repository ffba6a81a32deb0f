package service

import (
	"errors"
	"fmt"

	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/kv"
)

// Limits on ranges, in addition to Options.ResponseBytes.
const (
	// PageKeysMax bounds the keys in a page, since each has an overhead that kv.Range.BytesMax does
	// not count.
	PageKeysMax = 16 << 10
	// ListPageBytes is the size of a List's pages. One page at a time waits for the client.
	ListPageBytes = 256 << 10
	// ListPartKeys is how many keys a List reads from the store at a time.
	ListPartKeys = 4 << 10
	// ListedKeysMax is how many keys a List reads at once if the store keeps no history.
	ListedKeysMax = 1 << 20
)

// ReadRange reads a range from the local state machine.
func (s *Service) ReadRange(r *kv.Range) (kv.RangeResult, *Failure) {
	m := s.Backend.Machine()
	result, err := m.Range(r)
	switch {
	case m.Released():
		return kv.RangeResult{}, failNoState
	case err != nil:
		f := rangeFailure(err)
		if f.Facts.OldestRevision != nil && m.Version() == 1 {
			f = f.withFacts(f.Detail+"; this cluster keeps no history yet: `lockstep kv compact` begins it", f.Facts)
		}
		return kv.RangeResult{}, f
	}
	s.Metrics.listedKeys.Add(float64(len(result.Items)))
	return result, nil
}

// rangeFailure converts an error of kv.Machine.Range.
func rangeFailure(err error) *Failure {
	var compacted *kv.CompactedError
	var future *kv.FutureRevisionError
	switch {
	case errors.As(err, &compacted):
		return Failures[outcome.ReasonCompacted].withFacts(fmt.Sprintf("revision %d was asked for, the oldest readable one is %d", compacted.Requested, compacted.Oldest),
			Facts{OldestRevision: &compacted.Oldest})
	case errors.As(err, &future):
		return Failures[outcome.ReasonFutureRevision].withFacts(fmt.Sprintf("revision %d was asked for, the newest one is %d", future.Requested, future.Newest),
			Facts{NewestRevision: &future.Newest})
	}
	return Invalid(err.Error())
}

// PageBytes returns the size limit of a page for which a client asked for that many bytes, or for
// the default with 0.
func (s *Service) PageBytes(asked uint64) (int, *Failure) {
	most := uint64(s.ResponseBytes)
	switch {
	case asked == 0:
		return s.ResponseBytes, nil
	case asked > most:
		return 0, Failures[outcome.ReasonResponseTooLarge].withFacts(fmt.Sprintf("a page has at most %d bytes of keys and values", most), Facts{ResponseBytesMax: &most})
	}
	return int(asked), nil
}

// List iterates over a range of any size at one revision. It reads the store in parts, and returns
// pages.
type List struct {
	s         *Service
	remaining kv.Range // the part of the range that has not been read
	limited   bool     // the client set a limit, of which remaining.Limit is left
	// read, and not yet returned
	buffered []kv.KeyValue
	more     bool   // the range has keys after those in buffered
	revision uint64 // of all parts
	count    uint64 // keys in the entire range
	pin      func(bytes int64) bool
}

// NewList starts a list. If it must read many keys at once, it calls pin to reserve their memory
// until the response ends.
func (s *Service) NewList(r kv.Range, pin func(bytes int64) bool) *List {
	return &List{s: s, remaining: r, limited: r.Limit > 0, more: true, pin: pin}
}

// LookupBytes estimates the memory that a range result with that many keys keeps alive. The result
// copies no key or value, but it retains those that are overwritten or deleted meanwhile.
func (s *Service) LookupBytes(keys int) int64 {
	store := s.Backend.Machine().Stats()
	return int64(min(keys, store.Keys)) * (store.DataBytes / int64(max(1, store.Keys)))
}

// Next returns the next page, and whether it is the last.
func (l *List) Next() (page kv.RangeResult, last bool, f *Failure) {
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
	page = kv.RangeResult{Revision: l.revision, Items: l.buffered[:n:n], Count: l.count, More: l.more || n < len(l.buffered)}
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
	if wanted > ListedKeysMax || !l.pin(l.s.LookupBytes(int(wanted))) {
		return ListPartKeys
	}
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

// Get reads a key from the local state machine. It fails while that is incomplete.
func (s *Service) Get(key []byte) (item kv.Item, revision uint64, found bool, f *Failure) {
	m := s.Backend.Machine()
	item, revision, found = m.Get(key)
	if m.Released() {
		f = failNoState
	}
	return item, revision, found, f
}
