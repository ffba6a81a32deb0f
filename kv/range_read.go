package kv

import "bytes"

// keySpan is the keys from one on and, unless end is nil, before another one.
type keySpan struct{ from, end []byte }

func (r *Range) span() keySpan {
	switch {
	case len(r.End) == 0:
		return keySpan{r.Key, keyAfter(r.Key)}
	case len(r.End) == 1 && r.End[0] == 0:
		return keySpan{r.Key, nil}
	default:
		return keySpan{r.Key, r.End}
	}
}

func (s *keySpan) contains(key []byte) bool {
	return bytes.Compare(key, s.from) >= 0 && (s.end == nil || bytes.Compare(key, s.end) < 0)
}

func (s *keySpan) isEmpty() bool { return s.end != nil && bytes.Compare(s.from, s.end) >= 0 }

func spanOf(key, end []byte) keySpan { return (&Range{Key: key, End: end}).span() }

// overlaps says whether a key can be in both.
func (s *keySpan) overlaps(other keySpan) bool {
	return !s.isEmpty() && !other.isEmpty() && (other.end == nil || bytes.Compare(s.from, other.end) < 0) && (s.end == nil || bytes.Compare(other.from, s.end) < 0)
}

// keyAfter returns the lowest key above a key.
func keyAfter(key []byte) []byte { return append(key[:len(key):len(key)], 0) }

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
	v := m.openView(r.Revision)
	defer m.closeView(v)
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
	var c scan
	work := unlimited() // a reader's work delays no step
	c.begin(v, r, revision, &work)
	c.run(&m.store, &work)
	if m.lostRevision.Load() > revision {
		return RangeResult{}, &CompactedError{Requested: revision, Oldest: m.Compacted()}
	}
	return c.result, nil
}
