package kv

import (
	"bytes"
	"runtime"
)

// span is the keys from one on and, unless end is nil, before another one.
type span struct{ from, end []byte }

func (r *Range) span() span {
	switch {
	case len(r.End) == 0:
		return span{r.Key, append(r.Key[:len(r.Key):len(r.Key)], 0)}
	case len(r.End) == 1 && r.End[0] == 0:
		return span{r.Key, nil}
	default:
		return span{r.Key, r.End}
	}
}

func (s *span) contains(key []byte) bool {
	return bytes.Compare(key, s.from) >= 0 && (s.end == nil || bytes.Compare(key, s.end) < 0)
}

func (s *span) empty() bool { return s.end != nil && bytes.Compare(s.from, s.end) >= 0 }

// rangeTriesMax is how often a range without a revision begins again because what it reads was overwritten by more than retainedBytesMax meanwhile.
const rangeTriesMax = 5

// Range reads a range of keys, all at one revision. The writer does not wait for it, nor it for the writer. Besides what Range.Validate refuses, it
// returns a *CompactedError if the revision cannot be read any more, and a *FutureRevisionError if it does not exist yet. Safe for concurrent use.
func (m *Machine) Range(r *Range) (RangeResult, error) {
	bounds := m.Bounds()
	if err := r.Validate(&bounds); err != nil {
		return RangeResult{}, err
	}
	for try := 1; ; try++ {
		result, err := m.rangeOnce(r)
		if err == nil || r.Revision != 0 || try == rangeTriesMax {
			return result, err
		}
	}
}

func (m *Machine) rangeOnce(r *Range) (RangeResult, error) {
	v := m.open(r.Revision)
	defer m.close(v)
	revision := v.revision
	if r.Revision != 0 {
		revision = r.Revision
	}
	if revision > v.revision {
		return RangeResult{}, &FutureRevisionError{Requested: revision, Newest: v.revision}
	}
	// After the view was opened: if the floor rises from now on, what counted at the revision is kept.
	if floor := m.compacted(); revision < floor && r.Revision != 0 {
		return RangeResult{}, &CompactedError{Requested: revision, Oldest: floor}
	}
	result := RangeResult{Revision: revision}
	if s := r.span(); !s.empty() {
		result.Count = m.count(v, &s, revision)
		if !r.CountOnly {
			m.items(v, r, &s, &result)
		}
	}
	if m.lost.Load() > revision {
		return RangeResult{}, &CompactedError{Requested: revision, Oldest: m.Compacted()}
	}
	return result, nil
}

// count takes the number of keys from the index, and undoes what was created and deleted since the revision.
func (s *store) count(v *view, keys *span, revision uint64) uint64 {
	count := v.root.keys
	if keys.end != nil {
		count = v.rank(keys.end)
	}
	count -= v.rank(keys.from)
	for number := v.changes; number > 0; number-- {
		w := s.history.at(number - 1)
		if w == nil {
			break
		}
		now, was := w.now.Load(), w.was.Load()
		if now == nil || was == nil || now.modRevision <= revision {
			break
		}
		if now.deleted() != was.deleted() && keys.contains(now.key()) {
			if now.deleted() {
				count++
			} else {
				count--
			}
		}
	}
	return uint64(count)
}

// rangeAhead is how many versions a range fetches from memory side by side, as Apply does (see ahead).
const rangeAhead = 32

// touch has the processor wait for all of the versions together instead of one after the other.
func touch(versions []*version) {
	sum := uint64(0)
	for _, v := range versions {
		sum |= v.modRevision
	}
	if sum == 0 {
		runtime.KeepAlive(versions) // never: without this the compiler could leave the reads out
	}
}

// items adds the keys that the limits allow.
func (s *store) items(v *view, r *Range, keys *span, result *RangeResult) {
	room := int(result.Count)
	if r.Limit > 0 {
		room = min(room, r.Limit)
	}
	capacity := room
	if r.BytesMax > 0 { // it may end the result far earlier
		capacity = min(room, 1024)
	}
	result.Items = make([]KeyValue, 0, capacity)
	taken := 0
	w := walk{view: v}
	next := w.next
	switch {
	case !r.Reverse:
		w.seek(keys.from)
	case keys.end == nil:
		w.seekEnd()
		next = w.previous
	default:
		w.seek(keys.end)
		next = w.previous
	}
	var some [rangeAhead]*version
	for number := uint32(1); number != 0 && len(result.Items) < room; {
		n := 0
		for n < min(rangeAhead, room-len(result.Items)) {
			if number = next(); number == 0 {
				break
			}
			some[n] = v.pages.at(number).Load()
			n++
		}
		touch(some[:n])
		for _, newest := range some[:n] {
			now := s.back(newest, result.Revision)
			if now == nil {
				return // lost, which the caller notices
			}
			if now.deleted() {
				continue
			}
			item := KeyValue{now.key(), now.item()}
			if r.KeysOnly {
				item.Value = nil
			}
			taken += len(item.Key) + len(item.Value)
			if r.BytesMax > 0 && taken > r.BytesMax && len(result.Items) > 0 {
				result.More = true
				return
			}
			result.Items = append(result.Items, item)
		}
	}
	result.More = uint64(len(result.Items)) < result.Count
}
