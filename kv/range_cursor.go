package kv

import (
	"bytes"
	"slices"
)

// RangeCursor reads a range in parts, all at one revision, and holds no value between them. Pass
// Rest to Machine.Range and its result to Advance, until Done. The parts may come from different
// Machines of one cluster, as when a node installs a snapshot.
//
// Once it has a part, the cursor survives the compaction of its revision if the keys that remain to
// be read are unchanged. Otherwise Machine.Range returns a *CompactedError, and no further key.
//
// The store needs no history to verify that. Every write gives its key a higher mod revision, so a
// key whose mod revision is at most the cursor's revision is still as it was then. The cursor knows
// how many keys remain. If the store has that many such keys, none was changed or deleted.
//
// All remaining keys are verified before the next one is returned. Counting while returning them
// would save a pass, but a client that resumes the failed read on another node would miss a key.
// The pass is repeated only when the revision at which it ran is compacted too. In a store without
// a history that happens for each part, if there are writes.
type RangeCursor struct {
	rest        Range
	count, read uint64 // keys in the entire range, and in the parts so far
	done        bool
}

// cursorRange is what a RangeCursor adds to the Range of a part. No request can set it, so a new
// read of a compacted revision is always refused.
type cursorRange struct {
	// keys is how many keys the range has at Range.Revision. It is 0 for the first part.
	keys uint64
	// verifiedRevision is a later revision at which those keys were unchanged, or 0.
	verifiedRevision uint64
	// limit is the limit of the entire read. It is set only for the first part.
	limit int
}

// cursorResult is what Machine.Range adds to the result of a part, for its RangeCursor.
type cursorResult struct {
	verifiedRevision uint64 // for the next part
	// limitKey is the last key within cursorRange.limit, if a later part has that key and more keys
	// follow. Changes to those further keys must not fail the read.
	limitKey []byte
}

// NewRangeCursor returns a cursor before the first key of r.
func NewRangeCursor(r Range) RangeCursor {
	r.cursor = cursorRange{limit: r.Limit}
	return RangeCursor{rest: r}
}

// Rest returns the range of the keys that remain to be read. To read only its first keys, lower its
// Limit or its BytesMax. Its bounds and its revision must not be changed.
func (c *RangeCursor) Rest() Range { return c.rest }

// Done reports whether the last part was read.
func (c *RangeCursor) Done() bool { return c.done }

// Advance moves the cursor past part, which is a result for Rest. It changes part.Count and
// part.More so that they describe the entire range.
//
// It returns a range with exactly the keys of part, if there are any. That range can be read again
// after a compaction too, as long as its own keys are unchanged.
func (c *RangeCursor) Advance(part *RangeResult) (same Range) {
	r, n, keys := &c.rest, len(part.Items), part.Count
	if c.read == 0 {
		c.count = part.Count
	}
	c.read += uint64(n)
	c.done = !part.More || n == r.Limit
	part.Count, part.More = c.count, !r.CountOnly && c.read < c.count
	if n == 0 {
		return same
	}
	if part.cursor.limitKey != nil {
		*r, _ = r.splitAfter(part.cursor.limitKey)
		keys = uint64(r.Limit)
	}
	r.Revision = part.Revision
	same, *r = r.splitAfter(part.Items[n-1].Key)
	same.Limit, same.BytesMax = 0, 0
	same.cursor = cursorRange{keys: uint64(n), verifiedRevision: part.cursor.verifiedRevision}
	r.cursor = cursorRange{keys: keys - uint64(n), verifiedRevision: part.cursor.verifiedRevision}
	r.Limit = max(0, r.Limit-n)
	return same
}

// splitAfter divides r into the keys up to and including key, in r's direction, and the others. It
// copies key, which would keep its value in memory.
func (r *Range) splitAfter(key []byte) (first, rest Range) {
	first, rest = *r, *r
	if r.Reverse {
		first.Key = bytes.Clone(key)
		rest.End = first.Key
	} else {
		first.End = slices.Concat(key, []byte{0})
		rest.Key = first.End
	}
	return first, rest
}
