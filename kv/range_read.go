package kv

import (
	"bytes"
	"cmp"

	"github.com/lockstepdb/lockstep/internal/lib/invariant"
)

// keySpan is the half-open interval of keys [from, end). A nil end means no upper bound.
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

// overlaps reports whether some key is in both spans.
func (s *keySpan) overlaps(other keySpan) bool {
	return !s.isEmpty() && !other.isEmpty() && (other.end == nil || bytes.Compare(s.from, other.end) < 0) &&
		(s.end == nil || bytes.Compare(other.from, s.end) < 0)
}

// keyAfter returns the smallest key that is greater than key.
func keyAfter(key []byte) []byte { return append(key[:len(key):len(key)], 0) }

// rangeTriesMax bounds the attempts of a range read at the newest revision. An attempt fails if
// more than retainedBytesMax is overwritten while it runs.
const rangeTriesMax = 5

// Range reads a range of keys at one revision. It neither blocks the writer nor waits for it. It
// returns the errors of Range.Validate, a *CompactedError if the revision is below the compaction
// floor, or a *FutureRevisionError if the revision does not exist yet. Safe for concurrent use.
func (m *Machine) Range(r *Range) (RangeResult, error) {
	if invariant.Enabled() {
		m.trackReaderBegin()
		defer m.trackReaderEnd()
	}
	if r.cursor.keys > 0 {
		return m.continueRange(r)
	}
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
	return m.readView(r.Revision, func(v *view, revision uint64) RangeResult {
		if r.isQueue() {
			return m.readQueue(v, r, revision)
		}
		var c scan
		work := unlimited() // a reader's work does not delay the writer's steps
		c.begin(v, r, revision, &work)
		c.run(&m.store, &work)
		if limit := r.cursor.limit; len(c.result.Items) < limit && c.result.More && uint64(limit) < c.result.Count {
			c.result.cursor.limitKey = m.nthUnchanged(v, r, revision, revision, uint64(limit))
		}
		return c.result
	})
}

// readView calls read with a view for the revision asked, which is 0 for the newest. It fails if
// that revision is not readable, or if versions that read needs were trimmed meanwhile.
func (m *Machine) readView(asked uint64, read func(v *view, revision uint64) RangeResult) (RangeResult, error) {
	v := m.openView(asked)
	defer m.closeView(v)
	revision := cmp.Or(asked, v.revision)
	if revision > v.revision {
		return RangeResult{}, &FutureRevisionError{Requested: revision, Newest: v.revision}
	}
	// Check the compaction floor after opening the view, which pins the revision's versions if the
	// floor rises later.
	if floor := m.compacted(); revision < floor && asked != 0 {
		return RangeResult{}, &CompactedError{Requested: revision, Oldest: floor}
	}
	result := read(v, revision)
	if m.lostRevision.Load() > revision {
		return RangeResult{}, &CompactedError{Requested: revision, Oldest: m.Compacted()}
	}
	return result, nil
}
